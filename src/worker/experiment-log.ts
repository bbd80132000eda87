import type { Millis } from '../base/units.ts'
import { listMainSettings } from '../contract/display/layout.ts'
import type {
  Experiment,
  ExperimentGesture,
  ExperimentProgress,
  Observation,
  SettingGesture,
} from '../contract/experiment.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { PLAY, playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { figuresOf } from '../contract/without.ts'
import { listButtons } from '../scenario/play-faults.ts'
import { presetScenario } from '../scenario/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'

type AnySimulation = Simulation<unknown, unknown, unknown>
type Reader = Observation['value']

/** After this much playback at Play's speed, a step is overdue. */
const STEP_TIMEOUT: Millis = 45_000

/** The experiment's state from one sample on. */
interface Entry {
  readonly time: Millis
  readonly finished: readonly Observation[]
  /** When the previous step's gesture was made. A button that was pressed before that does not count. */
  readonly since: Millis
  /** Present once the step's gesture has been made, with the values at `time`. */
  readonly made?: { readonly at: Millis; readonly value: Reader }
}

const OPENING: Entry = { time: -Infinity, finished: [], since: 0 }

/** Lists the settings that a step depends on: the choices with which Play opens, and what the steps so far have set. */
function listRequiredSettings(lab: AnyLab, steps: readonly ExperimentGesture[]): readonly SettingGesture[] {
  const { params } = presetScenario(lab, PLAY)
  const choices = listMainSettings(lab, params).filter((name) => lab.params[name].kind !== 'number')
  const required = new Map<string, SettingGesture>(choices.map((set) => [set, { set, to: params[set]! }]))
  for (const step of steps) if ('set' in step) required.set(step.set, step)
  return [...required.values()]
}

function isSet({ set, to, within }: SettingGesture, params: ParamValues): boolean {
  return within ? Number(params[set]) >= within[0] && Number(params[set]) <= within[1] : params[set] === to
}

/** Returns a reader for each name that an observation accepts. */
function createReaders(lab: AnyLab, run: AnySimulation): ReadonlyMap<string, (time: Millis) => number> {
  const readers = new Map<string, (time: Millis) => number>()
  for (const [name, { read }] of Object.entries(lab.probes))
    readers.set(name, (time) => read(run.world, run.params as never, time))
  for (const [name, { read }] of Object.entries(figuresOf(lab.play!.without)))
    readers.set(`without.${name}`, (time) => read(run.world, run.params as never, time))
  for (const [part, name] of lab.partRegistry.names.entries()) readers.set(name, () => run.tally.counts[part]!)
  return readers
}

function observe(before: Reader, value: Reader, lasted: Millis): Observation {
  const growth: Reader = (name) => value(name) - before(name)
  return { lasted, value, growth, rate: (name) => Math.round((growth(name) * 1000) / lasted) }
}

/** Follows a lab's experiment at each sample, so that its progress depends only on the scenario and the position. */
export class ExperimentLog {
  readonly #lab: AnyLab
  readonly #experiment: Experiment
  readonly #run: AnySimulation
  readonly #getActs: () => readonly PlannedAct[]
  readonly #readers: ReturnType<typeof createReaders>
  readonly #requiredByStep: readonly (readonly SettingGesture[])[]
  #entries: Entry[] = [OPENING]
  /** Earlier samples are replays after a rewind. */
  #unseenFrom: Millis = 0

  constructor(lab: AnyLab, experiment: Experiment, run: AnySimulation, getActs: () => readonly PlannedAct[]) {
    this.#lab = lab
    this.#experiment = experiment
    this.#run = run
    this.#getActs = getActs
    this.#readers = createReaders(lab, run)
    this.#requiredByStep = experiment.steps.map((_, index, all) => listRequiredSettings(lab, all.slice(0, index + 1)))
  }

  sampled(time: Millis): void {
    if (time < this.#unseenFrom) return
    this.#unseenFrom = time + 1
    const next = this.#advance(this.#entries.at(-1)!, time)
    if (next) this.#entries.push(next)
  }

  /** Discards the samples at or after `time`. */
  truncate(time: Millis): void {
    this.#unseenFrom = Math.min(this.#unseenFrom, time)
    this.#entries = this.#entries.filter((entry) => entry.time < time)
  }

  /** The progress at the run's position. A gesture counts at once, also while the run is paused. */
  get progress(): ExperimentProgress {
    const { now } = this.#run
    const entry = this.#entries.findLast(({ time }) => time < now)!
    const done = entry.finished.length
    const step = this.#experiment.steps[done]
    if (!step) return { done, conclusion: this.#experiment.conclude(...entry.finished) }
    const missing = this.#findMissingGesture(entry, now)
    if (!missing && this.#advance(entry, now)?.finished[done]) return { done, isEnding: true }
    if (!missing) return { done, isOverdue: now - (entry.made?.at ?? now) > STEP_TIMEOUT * playSpeedOf(this.#lab) }
    // A step has functions, which cannot be sent to the page.
    const gesture = 'set' in missing ? { set: missing.set, to: missing.to } : { press: missing.press }
    const isRepeat = this.#entries.some(({ finished, made, time }) => made && finished.length === done && time < now)
    return { done, gesture, isRepeat, isRestoring: missing !== step }
  }

  /** Returns the entry that a sample leads to, if it changes anything. */
  #advance(entry: Entry, time: Millis): Entry | undefined {
    const { finished, made, since } = entry
    const step = this.#experiment.steps[finished.length]
    if (!step) return undefined
    if (this.#findMissingGesture(entry, time)) return made && { time, finished, since }
    const value: Reader = (name) => this.#readers.get(name)?.(time) ?? NaN
    if (!made || (step.steady && value(step.steady) !== made.value(step.steady)))
      return { time, finished, since, made: { at: made?.at ?? time, value: this.#snapshot(time) } }
    const lasted = time - entry.time
    if (!step.until(observe(made.value, value, lasted))) return undefined
    return { time, finished: [...finished, observe(made.value, this.#snapshot(time), lasted)], since: made.at }
  }

  #findMissingGesture({ finished, since }: Entry, time: Millis): ExperimentGesture | undefined {
    const step = this.#experiment.steps[finished.length]!
    const unset = this.#requiredByStep[finished.length]!.find((each) => !isSet(each, this.#run.params as ParamValues))
    if (unset) return unset
    const earliest = Math.max(since, time - (step.repeatAfter ?? Infinity))
    return 'press' in step && !this.#isPressed(step.press, earliest) ? step : undefined
  }

  /** Whether a button's settings apply or, if it has none, whether it has been pressed and not reverted. */
  #isPressed(act: string, since: Millis): boolean {
    const { acted, params } = this.#run
    const pair = listButtons(this.#lab).find((button) => button.includes(act))!
    const faultSettings = Object.entries(this.#lab.acts[pair[0]]!.sets ?? {})
    if (faultSettings.length > 0) {
      const isFaulty = faultSettings.every(([name, value]) => (params as ParamValues)[name] === value)
      return act === pair[0] ? isFaulty : !isFaulty
    }
    const latest = this.#getActs().findLast((each, index) => index < acted && pair.includes(each.do ?? ''))
    return latest?.do === act && latest.at >= since
  }

  #snapshot(time: Millis): Reader {
    const values = new Map([...this.#readers].map(([name, read]) => [name, read(time)]))
    return (name) => values.get(name) ?? NaN
  }
}
