import type { Observation } from '../contract/experiment.ts'
import { playSpeedOf } from '../contract/play.ts'
import { type Episode, type EpisodeMove, listEpisodes } from '../scenario/episodes.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { type ExperimentLog, USUAL_STEP_TIME } from './experiment-log.ts'

/** A load within this factor of the opening one, chosen before the first step, is a fair condition for the experiment. */
const LOAD_LATITUDE = 2

/** What a user did besides following an experiment. */
interface Strays {
  readonly hasStrays: boolean
  /** The key of the setting or button with which all strays were made, if no step uses it. */
  readonly onlyStray: string | undefined
  /** Whether the steps that the conclusion compares ended with the same settings, apart from their own. */
  readonly isComparable: boolean
  /** The scenario without the strays. */
  readonly control: Scenario
}

/** Finds what no step of a finished experiment asked for. That includes a step's own control, if used out of turn. */
export function findStrays(log: ExperimentLog, scenario: Scenario, seen: readonly Observation[]): Strays {
  const { controls, experiment, lab } = log
  const { steps } = experiment
  const whole = seen.at(-1)!
  const acts = scenario.acts.filter(({ at }) => at <= whole.end)

  const belongsTo = (index: number, name: string): boolean => {
    const step = steps[index]!
    if (step.ends !== undefined) return belongsTo(step.ends, name) || name === controls.listControls(step)[0]
    return name === seen[index]!.substitute || controls.listControls(step).includes(name)
  }
  const isUnused = (name: string): boolean => steps.every((_, index) => !belongsTo(index, name))
  const [load] = lab.dials
  const hasFairLoad = (values: Scenario['params'] = {}): boolean => {
    const factor = Number(values[load]) / Number(controls.opening[load])
    return isUnused(load) && Math.max(factor, 1 / factor) <= LOAD_LATITUDE
  }
  const isAskedFor = ({ back, control, end = Infinity, values }: Episode, move: EpisodeMove): boolean => {
    if (move.acts.every((act) => acts[act]!.at < whole.span.start && hasFairLoad(acts[act]!.set))) return true
    const isAbandonedTry = back.length > 0 && end < whole.start
    if (isAbandonedTry) return false
    const { at } = acts[move.acts[0]!]!
    const index = seen.findIndex((each) => at <= each.end)
    if (steps[index]!.isCleanup || belongsTo(index, control) || belongsTo(index, values?.setting ?? control))
      return true
    // The next step's gesture may come early, if it lasts through that step.
    const owner = steps.findIndex((step) => controls.listControls(step)[0] === control)
    if (owner === index + 1 && end >= seen[owner]!.end) return true
    // An overshoot can be corrected until the next step begins.
    const previous = steps[index - 1]
    if (!previous || !('set' in previous) || at >= seen[index]!.start) return false
    return previous.set === control && move.acts.every((act) => controls.isSet(previous, acts[act]!.set))
  }

  // A backlog or an open breaker outlasts its cause.
  const since = whole.start - USUAL_STEP_TIME * playSpeedOf(lab)
  const moves = listEpisodes(lab, { ...scenario, acts })
    .filter(({ control, end = Infinity }) => end >= since || whole.params[control] !== controls.opening[control])
    .flatMap((episode) =>
      episode.moves.map((move) => ({ ...move, control: episode.control, isStray: !isAskedFor(episode, move) })),
    )
  const strays = moves.filter(({ isStray }) => isStray)
  // One press can end both a stray fault and a step's.
  const dropped = new Set(strays.flatMap((move) => move.acts))
  for (const move of moves) if (!move.isStray) for (const act of move.acts) dropped.delete(act)

  // Tuning and restarts move a change into the starting values.
  const initial = Object.keys(lab.params).filter(
    (name) =>
      scenario.params[name] !== controls.opening[name] &&
      !belongsTo(0, name) &&
      !(name === load && hasFairLoad(scenario.params)),
  )
  const params = { ...scenario.params, ...Object.fromEntries(initial.map((name) => [name, controls.opening[name]!])) }
  const unequal = steps.flatMap(({ isComparison }, index) =>
    Object.keys(lab.params).filter(
      (name) => isComparison && seen[index]!.params[name] !== seen[index - 1]!.params[name] && !belongsTo(index, name),
    ),
  )
  const names = [...new Set([...initial, ...strays.map(({ control }) => control), ...unequal])]
  // A fair load can still do more harm than the stray, which would seem to be the cause.
  const hasOtherLoad =
    !names.includes(load) && hasFairLoad(whole.params) && whole.params[load] !== controls.opening[load]
  return {
    hasStrays: names.length > 0,
    onlyStray: names.length === 1 && !hasOtherLoad ? names.find(isUnused) : undefined,
    isComparable: unequal.length === 0,
    control: { ...scenario, params, acts: acts.filter((_, index) => !dropped.has(index)) },
  }
}
