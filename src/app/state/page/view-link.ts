import { formatEventTime, type Millis } from '../../../base/units.ts'
import { findViewTab } from '../../../contract/display/layout.ts'
import { describeChange } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { SharedScenario } from '../../../scenario/scenario.ts'
import { type DisplayOptions, WHY_SENTENCE } from '../../../scenario/sharing/bookmark.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { findPreset } from '../session/scenario-edits.ts'
import type { Session } from '../session/session.ts'
import { usePreferences } from '../storage/preferences.ts'
import { selectResultsTab } from './panels.ts'

/** A link to a playing run opens this much playback before the last change. */
const LEAD_IN: Millis = 2000

/** Moves a run's position to shortly before its last change. A run without one has no position, and plays from its start. */
export function beforeLastChange({ position, ...shared }: SharedScenario, speed: number): SharedScenario {
  const last = shared.scenario.acts.findLast(({ at }) => at <= (position?.time ?? 0))
  if (!last) return shared
  return { ...shared, position: { time: Math.max(0, Math.floor(last.at - LEAD_IN * speed)), event: LAST_EVENT } }
}

/** Says where a link made by `beforeLastChange` starts, and why. Undefined if no change follows its position that closely. */
export function describeLeadIn(lab: AnyLab, { position, scenario }: SharedScenario, speed: number): string | undefined {
  if (!position) return undefined
  const change = scenario.acts.findLast(({ at }) => Math.floor(at - LEAD_IN * speed) <= position.time)
  if (!change || change.at < position.time) return undefined
  return `from ${formatEventTime(position.time)}, to show its last change: ${describeChange(lab, change, scenario.params)}`
}

/** What Play shows besides the run: the view, the speed, and what Why explains. The view is named even if it is the first. */
export function describeView({ lab, preset, speed, pinned, pinnedEvent }: Session): DisplayOptions {
  if (!lab) return {}
  const preferences = usePreferences.getState()
  const part = pinned && (pinnedEvent === undefined ? pinned : `${pinned}~${pinnedEvent}`)
  const isUsualSpeed = speed === 1 && (findPreset(lab, preset)?.speed ?? 1) === 1
  return {
    picture: findViewTab(lab, preferences.diagram[lab.id]).key,
    speed: isUsualSpeed ? undefined : speed,
    why: selectResultsTab(preferences) === 'why' ? (part ?? WHY_SENTENCE) : undefined,
  }
}
