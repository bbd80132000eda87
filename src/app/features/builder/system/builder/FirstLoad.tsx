import '../../../play/parameters/main-controls.css'
import { useMemo } from 'react'
import { specOfLab } from '../../../../../contract/derive.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { Controls } from '../../../play/parameters/Controls.tsx'
import { listLoadKeys } from './parts.ts'

/** The slider of the first source of load, which a phone shows directly below the graph. */
export function FirstLoad({ lab }: { readonly lab: AnyLab }) {
  const keys = useMemo(() => listLoadKeys(parseSystem(specOfLab(lab)).spec!), [lab])
  return (
    <section className="settings play-settings first-load" aria-label="Load">
      <div className="control-group main-group">
        <Controls lab={lab} names={keys.slice(0, 1)} qualified={keys.length > 1} marksOnly />
      </div>
    </section>
  )
}
