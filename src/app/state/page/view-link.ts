import { formatEventTime } from '../../../base/units.ts'
import { findViewTab } from '../../../contract/display/layout.ts'
import { describeChange } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { SharedScenario } from '../../../scenario/scenario.ts'
import { listSchedule } from '../../../scenario/schedule.ts'
import { type DisplayOptions, WHY_SENTENCE } from '../../../scenario/sharing/bookmark.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Moment } from '../../../worker/protocol.ts'
import { findPreset } from '../session/scenario-edits.ts'
import type { Session } from '../session/session.ts'
import { getViewEdits } from '../session/view-edits.ts'
import { usePreferences } from '../storage/preferences.ts'
import { chooseExcerpt, listActionMoments, toLeadInStart } from './excerpt.ts'
import { usePanels } from './panels.ts'

/** The moments of the current run, or else its actions. */
export function listKnownMoments({ frame, lab, moments }: Session): readonly Moment[] {
  if (moments?.length) return moments
  return lab && frame ? listActionMoments(lab, frame.scenario) : []
}

/** Moves a run's position to the start of its excerpt. A run in which nothing happened has none, and plays from its start. */
export function atExcerptStart({ position, ...shared }: SharedScenario, session: Session): SharedScenario {
  const { from, moments } = chooseExcerpt(listKnownMoments(session), position?.time ?? 0, session.speed)
  return moments.length > 0 ? { ...shared, position: { time: from, event: LAST_EVENT } } : shared
}

/** Says where a playing link starts, and before which action. Undefined if none follows its position closely. */
export function describeLeadIn(lab: AnyLab, { position, scenario }: SharedScenario, speed: number): string | undefined {
  if (!position) return undefined
  const change = listSchedule(lab, scenario).findLast(({ act }) => toLeadInStart(act.at, speed) <= position.time)?.act
  if (!change || change.at < position.time) return undefined
  return `from ${formatEventTime(position.time)}, shortly before ${describeChange(lab, change, scenario.params)}`
}

/** What Play shows besides the run: the view, the speed, and what Why explains. The view is named even if it is the first. */
export function describeView({ lab, preset, speed, pinned, pinnedEvent }: Session): DisplayOptions {
  if (!lab) return {}
  const part = pinned && (pinnedEvent === undefined ? pinned : `${pinned}~${pinnedEvent}`)
  const isUsualSpeed = speed === 1 && (findPreset(lab, preset)?.speed ?? 1) === 1
  const picture = findViewTab(lab, usePreferences.getState().diagram[lab.id]).key
  return {
    picture,
    edits: getViewEdits(lab.id, picture),
    speed: isUsualSpeed ? undefined : speed,
    expanded: usePanels.getState().isExpanded || undefined,
    why: usePanels.getState().isWhyOpen ? (part ?? WHY_SENTENCE) : undefined,
  }
}
