import { useRef } from 'react'
import { listMainSettings } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { FaultButton } from '../playback/FaultButton.tsx'
import { AllSettings } from './AllSettings.tsx'
import { SettingsGroup } from './SettingsGroup.tsx'
import { useSettings } from './use-settings.ts'

/** Controls that a task needs, by key. They are listed first. */
export interface FeaturedControls {
  readonly title: string
  readonly params: readonly string[]
  readonly acts: readonly string[]
}

interface SettingsProps {
  readonly lab: AnyLab
  readonly featured: FeaturedControls | undefined
}

/** The main settings follow the values, unless that would move the control that is being edited to another list. */
function useMainSettings(lab: AnyLab): readonly string[] {
  const names = listMainSettings(lab, useSettings(lab).values)
  const shown = useRef({ lab, names })
  const edited = document.activeElement?.closest<HTMLElement>('[data-param]')?.dataset['param'] ?? ''
  if (shown.current.lab !== lab || names.includes(edited) === shown.current.names.includes(edited))
    shown.current = { lab, names }
  return shown.current.names
}

/** Featured controls, the mechanism's main settings, load and faults, and the remaining settings. */
export function Settings({ lab, featured }: SettingsProps) {
  const { params = [], acts = [] } = featured ?? {}
  const main = useMainSettings(lab).filter((name) => !params.includes(name))
  const load = lab.dials.filter((name) => !params.includes(name))
  return (
    <section className="settings" aria-label="Settings">
      {featured && <SettingsGroup lab={lab} {...featured} />}
      <SettingsGroup lab={lab} title={lab.title} params={main} />
      <SettingsGroup lab={lab} title="Load and faults" params={load}>
        <FaultButton lab={lab} except={acts} />
      </SettingsGroup>
      <AllSettings lab={lab} listed={[...params, ...main, ...load]} />
    </section>
  )
}
