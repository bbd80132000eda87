import { playSpeedOf } from '../../contract/play.ts'
import type { Episode } from '../../scenario/episodes.ts'
import type { Position } from '../../sim/model.ts'
import { listWeighedFigures } from '../effect.ts'
import { MIN_CALM } from '../moment-log.ts'
import type { RecordedRun } from '../moment-search.ts'
import { canReplayWhole, measureReplay } from '../replays.ts'
import type { IncidentSpan } from './span.ts'
import type { Trouble } from './troubles.ts'

/** At most this many sliders or buttons are tested, because each costs a replay. */
const MAX_CONTROLS = 2
/** An action that changes every figure by less than this share is a bystander. */
const MIN_SHARE = 0.1

/**
 * Lists the faults and changes of load that came on top of existing trouble, and without which a replay does as much harm.
 * The first action is not tested unless `hadTrouble`, because two faults can each be enough by themselves.
 */
export function* findBystanders(
  recorded: RecordedRun,
  { episodes, start }: IncidentSpan,
  troubles: readonly Trouble[],
  position: Position,
  hadTrouble: boolean,
): Generator<number, readonly Episode[]> {
  const { history, lab } = recorded
  const causes = episodes.filter(({ group }) => group !== 'mechanism')
  const controls = [...new Set(causes.map(({ control }) => control))].slice(hadTrouble ? 0 : 1).slice(0, MAX_CONTROLS)
  const run = controls.length > 0 && canReplayWhole(position) && (yield* measureReplay(recorded, start, position))
  if (!run) return []
  const figures = listWeighedFigures(lab).filter(([, { isBenefit }]) => !isBenefit)
  const bystanders: Episode[] = []
  for (const control of controls) {
    const own = causes.filter((each) => each.control === control)
    if (troubles.some((each) => each.start.time >= own[0]!.start)) continue
    const hadTimeToAct = position.time - own.at(-1)!.start >= MIN_CALM * playSpeedOf(lab)
    // A button that ends one of them can also end other faults.
    const acts = own.flatMap((each) => each.acts).filter((act) => (history.acts[act]!.do ?? control) === control)
    const other = hadTimeToAct && (yield* measureReplay(recorded, start, position, { acts }))
    if (
      other &&
      !figures.some(([key]) => Math.abs(run.recent[key]! - other.recent[key]!) > MIN_SHARE * Math.abs(run.recent[key]!))
    )
      bystanders.push(own[0]!)
  }
  return bystanders
}
