import type { Cause } from '../../contract/account.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { Difference } from '../../contract/display/differences.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../../contract/param.ts'
import { PLAY } from '../../contract/play.ts'
import { presetScenario } from '../../scenario/scenario.ts'
import type { Position } from '../../sim/model.ts'
import { compare, findRemovedShare, listWeighedFigures, MAJORITY } from '../effect.ts'
import { readAccountAt } from '../investigation.ts'
import type { RecordedRun } from '../moment-search.ts'
import { replayWithout } from '../replays.ts'
import type { HarmCourse } from './harm.ts'
import type { IncidentSpan } from './span.ts'

/** Each candidate costs a replay. */
const MAX_CANDIDATES = 4

/** Other values for settings of the mechanism. */
interface Candidate {
  readonly set: ParamValues
  /** The lab's sentence about them, if it has one. */
  readonly text?: string
}

/** A setting without which a replay loses most of an incident's harm. */
export interface DecidingSetting extends Candidate {
  /** The totals of the run and, as `other`, of the replay. Undefined if the run is too long to replay whole. */
  readonly difference: Difference | undefined
  /** The settings under which the harm was done. */
  readonly params: ParamValues
}

/** Whether a replay can hold a setting of the mechanism at another value. */
function canVary({ params }: AnyLab, name: string): boolean {
  const { group, kind, replays, restarts } = params[name]
  return group === 'mechanism' && ['number', 'choice', 'switch'].includes(kind) && !restarts && !replays
}

/** Lists the names of `others` that have another value in `values`. */
export const listChanged = (values: ParamValues, others: ParamValues): readonly string[] =>
  Object.keys(others).filter((name) => values[name] !== others[name])

/** Lists the settings that differ from the nearest preset, each with the preset's value. The latest change comes first. */
function listChanges({ history, lab }: RecordedRun, params: ParamValues): readonly Candidate[] {
  const preset = [PLAY, ...lab.presets.map(({ key }) => key)]
    .map((key) => presetScenario(lab, key).params)
    .reduce((best, each) =>
      listChanged(history.params, each).length < listChanged(history.params, best).length ? each : best,
    )
  const changedAt = (name: string): number => history.acts.findLastIndex(({ set }) => set?.[name] !== undefined)
  return listChanged(params, preset)
    .filter((name) => lab.params[name].shownWhen?.(params) !== false)
    .toSorted((a, b) => changedAt(b) - changedAt(a))
    .map((name) => ({ set: { [name]: preset[name]! } }))
}

function toCandidate({ blames, text }: Cause): Candidate {
  const settings = blames.flatMap((blame) => ('setting' in blame ? [[blame.setting, blame.harmless] as const] : []))
  return { set: settings.length === blames.length ? Object.fromEntries(settings) : {}, text }
}

/**
 * Tests the settings that the lab's recorded causes blame, the one that turns the mechanism off, and those that the user
 * changed. Returns the first without which most of the harm goes. `position` is where the harm is measured.
 */
export function* findDecidingSetting(
  recorded: RecordedRun,
  { start }: IncidentSpan,
  { calm, figure, worst }: HarmCourse,
  position: Position,
): Generator<number, DecidingSetting | undefined> {
  const { history, lab } = recorded
  if (!figure || !worst || designOf(history.params) !== '') return undefined
  const { account, params } = yield* readAccountAt(recorded, calm ? worst.position : position)
  const off = lab.play?.off?.(params as never) as Candidate | undefined
  const candidates = [
    ...(account?.causes ?? []).flatMap((each) => (each ? toCandidate(each) : [])),
    ...(off ? [off] : []),
  ]
    .concat(listChanges(recorded, params))
    .filter(({ set }) => listChanged(params, set).length > 0 && Object.keys(set).every((name) => canVary(lab, name)))
    .slice(0, MAX_CANDIDATES)
  if (candidates.length === 0) return undefined
  const removals = candidates.map(({ set }) => {
    const bounded = applyDependentBounds(lab.params, { ...params, ...set })
    return { acts: [], held: Object.fromEntries(listChanged(params, bounded).map((name) => [name, bounded[name]!])) }
  })
  const effect = { position, since: start, part: undefined, caption: undefined }
  const { isWhole, without } = yield* replayWithout(recorded, effect, [{ acts: [] }, ...removals])
  const actual = without({ acts: [] })
  const measure = { key: figure[0], figure: figure[1], needed: MAJORITY, periods: ['recent'] } as const
  const benefits = listWeighedFigures(lab).filter(([, { isBenefit }]) => isBenefit)
  for (const [index, { set, text }] of candidates.entries()) {
    const other = without(removals[index]!)
    if (!actual || !other || findRemovedShare(measure, actual, other) < MAJORITY) continue
    const [difference] = compare([figure], actual.total, other.total)
    // A setting under which less work is done avoids the harm without being its cause.
    const doesLess = compare(benefits, actual.total, other.total).some(({ isBetter }) => isBetter)
    if (difference && !doesLess)
      return { set, difference: isWhole ? difference : undefined, params, ...(text !== undefined && { text }) }
  }
  return undefined
}
