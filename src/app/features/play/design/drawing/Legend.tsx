import { useEffect, useState } from 'react'
import { DESIGN } from '../../../../../contract/design/design-slot.ts'
import type { DiagramProps } from '../../../../diagram/diagram-props.ts'

/** Says whose diagram this is, and shows the live values on which its rules depend. */
export function Legend({ lab, subscribe }: Pick<DiagramProps, 'lab' | 'subscribe'>) {
  const [values, setValues] = useState<Readonly<Record<string, string>>>()
  useEffect(() => subscribe(({ highlight }) => setValues(highlight[DESIGN]?.values)), [subscribe])
  return (
    <p className="design-legend">
      <strong>{lab.designSlot!.title}</strong>
      {Object.entries(values ?? {}).map(([name, value]) => (
        <span key={name}>
          {name}: <b>{value}</b>
        </span>
      ))}
    </p>
  )
}
