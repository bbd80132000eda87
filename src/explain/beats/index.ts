import type { Millis } from '../../base/units.ts'
import type { LabBeats } from '../../contract/beats.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import { describeAmount } from '../../contract/display/without-text.ts'
import type { ParamValues } from '../../contract/param.ts'
import { playSpeedOf } from '../../contract/play.ts'
import { accountFor, type IncidentAccount } from '../account/index.ts'
import type { Observations } from '../account/observe.ts'
import { findDecidingChange, tellSetting } from '../account/setting-text.ts'
import type { IncidentSpan } from '../account/span.ts'
import type { Scheduled } from '../action-text.ts'
import { type RecordedRun, toActionSource } from '../moment-search.ts'
import type { Beat, Incident } from '../types.ts'
import { tellActions } from './action-beat.ts'
import { listActions } from './actions.ts'
import { chooseBeats } from './choose.ts'
import { addContext } from './context.ts'
import { deriveNarration } from './derived.ts'
import { toNarration } from './outcome.ts'

/** How much playback an incident's range has before and after its beats, and how long the outcome waits. */
const MARGIN: Millis = 1000

/** Which incident to tell, and to whom. */
export interface BeatsQuery {
  /** A time in the incident. Defaults to the latest incident. */
  readonly at?: Millis | undefined
  /** Nothing later is told. Defaults to the furthest time played. */
  readonly until?: Millis | undefined
  readonly scheduled?: Scheduled | undefined
}

function findHealthy(outcomes: readonly Beat[], from: Millis, to: Millis): Beat | undefined {
  const healthy = outcomes.find(({ position: { time }, tone }) => tone === 'fine' && time >= from && time < to)
  return healthy && { ...healthy, role: 'response' }
}

/** Says that the harm stopped before a later action, which would otherwise seem to have ended it. */
function tellRelief(
  { history, lab, log }: RecordedRun,
  { gestures, harm, turningPoint }: IncidentAccount,
  { outcomes }: Observations,
): Beat | undefined {
  const actedAt = history.acts[turningPoint?.laterAct ?? -1]?.at
  if (!turningPoint || !harm?.calm || !harm.figure || actedAt === undefined) return undefined
  if (turningPoint.response?.isRecovery && turningPoint.response.beat.position.time < actedAt) return undefined
  // A reader would not take a new fault for the cause of a recovery, and a drag that had begun can be its cause.
  const next = gestures.find(({ positions }) => positions.at(-1)!.time >= actedAt)
  if (!next || next.kind === 'cause' || next.positions[0]!.time < actedAt) return undefined
  const { calm, figure } = harm
  const since = turningPoint.position.time
  // A caption reports trouble for a while after it has ended, so the action can come before the calm.
  const healthy = findHealthy(outcomes, calm.time, actedAt)
  if (healthy) return healthy
  const reading = log?.readings.find(({ position }) => position.time >= since)
  if (!reading || turningPoint.response?.isRecovery) return undefined
  const counted = figure[1].failures ?? figure[1]
  const amount = describeAmount(
    lab,
    counted,
    reading.values[log!.figures.indexOf(counted)]!,
    reading.params as ParamValues,
  )
  const title = 'The harm stopped growing.'
  const text = `By now, ${amount}. From here on, the harm **stopped growing**.`
  return { ...outcomes[0]!, position: reading.position, role: 'response', tone: 'fine', title, text, object: undefined }
}

/** Tells the end of each trouble that a further action followed, unless the lab has a recovery for it. */
function tellLulls({ gestures, harm, phases }: IncidentAccount, { outcomes }: Observations): readonly Beat[] {
  return phases.slice(1).flatMap(({ gesture }, index) => {
    const actedAt = gestures[gesture]!.positions[0]!.time
    const { sightings } = phases[index]!
    const { end, hasRecovered } = harm?.troubles.findLast(({ start }) => start.time < actedAt) ?? {}
    const hadHarm = sightings.some(({ beat }) => beat.role === 'harm' && beat.position.time < (end?.time ?? 0))
    if (!end || !hasRecovered || !hadHarm || sightings.some(({ isRecovery }) => isRecovery)) return []
    const healthy = findHealthy(outcomes, end.time, actedAt)
    return healthy ? [healthy] : []
  })
}

/** Tells an incident of a run in beats. It replays a copy, and yields its progress whenever the budget expires. */
export function* tellIncident(
  recorded: RecordedRun,
  declared: LabBeats,
  { at, scheduled, until = Infinity }: BeatsQuery,
): Generator<number, Incident> {
  const { history, lab, run } = recorded
  const now = Math.min(until, run.end.time)
  const { mechanism } = declared
  const narrate = ({ start }: IncidentSpan) =>
    mechanism && designOf(history.params) === ''
      ? toNarration(mechanism)
      : deriveNarration(recorded, start, mechanism?.object, scheduled !== 'unknown')
  const account = yield* accountFor(recorded, { at, narrate, now })
  const { harm, observed, span, turningPoint } = account
  if (!span) return { beats: [], start: 0, from: 0, to: now }
  const { end, episodes, start } = span
  const actions = listActions(toActionSource(recorded, scheduled), declared, episodes, account.gestures)
  // A system has no walkthrough, but its clips tell the actions.
  if (!observed)
    return { beats: actions.map((action) => tellActions([action], undefined)), start, from: start, to: end }
  const [title, text] = account.setting ? tellSetting(lab, account.setting) : []
  const [, object = observed.purpose.object] =
    (account.setting && declared.settings[findDecidingChange(account.setting)[0]]) ?? []
  const setting = title && text ? { ...observed.purpose, title, text, object } : undefined
  const relief = tellRelief(recorded, account, observed)
  const lulls = tellLulls(account, observed)
  const margin = MARGIN * playSpeedOf(lab)
  const chosen = chooseBeats({ ...account, ...observed, actions, calm: harm?.calm, lulls, relief, setting }, margin)
  const beats = addContext(lab, chosen, actions, account)
  const to = Math.min(now, (beats.at(-1)?.position.time ?? now) + margin)
  const facts = {
    end,
    figure: harm?.figure?.[0],
    worstAt: harm?.worst?.position.time,
    stoppedAt: turningPoint?.position.time,
    setting: account.setting?.set,
  }
  return {
    beats,
    start,
    from: Math.max(0, start - margin),
    to,
    isOver: to < now || beats.at(-1)?.tone === 'fine',
    facts,
  }
}
