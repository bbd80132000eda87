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
  /** One of Play's first groups, which are compact enough to fit the window. */
  readonly isMain?: boolean
  readonly children?: ReactNode
}

/** A titled group of controls and action buttons. Renders nothing if it would be empty. */
export function SettingsGroup({ lab, title, params, acts = [], isMain = false, children }: SettingsGroupProps) {
  const { values } = useSettings(lab)
  if (!children && acts.length === 0 && !params.some((name) => isSettingVisible(lab, name, values))) return null
  return (
    <section className={isMain ? 'control-group main-group' : 'control-group'} aria-label={title}>
      <h3>{title}</h3>
      <div>
        <Controls lab={lab} names={params} marksOnly />
      </div>
      {acts.length > 0 && <ActButtons lab={lab} names={acts} />}
      {children}
    </section>
  )
}
