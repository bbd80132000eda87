import type { ReactNode } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { ActButtons } from './ActButtons.tsx'
import { Controls } from './Controls.tsx'
import { isSettingVisible, useSettings } from './use-settings.ts'

interface SettingsGroupProps {
  readonly lab: AnyLab
  readonly title: string
  readonly params: readonly string[]
  readonly acts?: readonly string[]
  readonly children?: ReactNode
}

/** A titled group of controls and action buttons. Renders nothing if it would be empty. */
export function SettingsGroup({ lab, title, params, acts = [], children }: SettingsGroupProps) {
  const { values } = useSettings(lab)
  if (!children && acts.length === 0 && !params.some((name) => isSettingVisible(lab, name, values))) return null
  return (
    <section className="control-group" aria-label={title}>
      <h3>{title}</h3>
      <Controls lab={lab} names={params} />
      {acts.length > 0 && <ActButtons lab={lab} names={acts} />}
      {children}
    </section>
  )
}
