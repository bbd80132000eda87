import type { Millis } from '../base/units.ts'
import { type Caption, severityOf } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Position } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import { readCaption } from './caption.ts'
import { outerTargets } from './outer-targets.ts'
import type { HarmSpan } from './types.ts'
import { isUnlogged } from './unlogged.ts'

/** How much of Play's time passes between two readings of the caption. */
const READING_PERIOD: Millis = 200
/** The period doubles whenever a run has lasted this many periods, because the timeline has about 1,000 pixels. */
const MAX_READINGS = 2000
/** Repeats are counted up to this number. */
export const MAX_REPEATS = 1000

const HARMS = [undefined, 'caution', 'failed'] as const

type AnySimulation = Simulation<unknown, unknown, unknown>

/** A period, starting at `position`, in which the caption kept its kind and severity. All calm captions are alike. */
export interface Condition {
  readonly position: Position
  readonly caption: Caption
  readonly params: unknown
}

/** The occurrences of one part between two acts, with the values and settings of the first. */
export interface Series {
  readonly part: number
  readonly position: Position
  readonly numbers: readonly number[]
  readonly params: unknown
  readonly acted: number
  readonly events: number[]
}

/** Records what a run's moments are made from: the changes of its caption, and its notable events. */
export class MomentLog {
  readonly #lab: AnyLab
  readonly #simulation: AnySimulation
  readonly #period: Millis
  /** By part: whether it is logged, and reports trouble or changes the state of the main machine. */
  readonly #isNotable: readonly boolean[]
  #latestSeries = new Map<number, Series>()
  #lastReading: Millis = -1
  conditions: Condition[] = []
  series: Series[] = []
  /** When the caption reported harm, so that the state strip can agree with it. */
  harms: readonly HarmSpan[] = []

  constructor(lab: AnyLab, simulation: AnySimulation) {
    this.#lab = lab
    this.#simulation = simulation
    this.#period = READING_PERIOD * playSpeedOf(lab)
    const targets = outerTargets(lab, lab.main)
    this.#isNotable = lab.partRegistry.texts.map(
      ({ quiet, tone }, part) => !quiet && (targets[part] !== undefined || (tone !== undefined && tone !== 'plain')),
    )
  }

  /** Call it once for each occurrence, and not again in a replay. */
  onPart(part: number, a: number, b: number, c: number, d: number): void {
    if (!this.#isNotable[part]) return
    const { acted, number, params } = this.#simulation
    const latest = this.#latestSeries.get(part)
    if (latest?.acted === acted) {
      if (latest.events.length < MAX_REPEATS) latest.events.push(number)
    } else if (!isUnlogged(this.#lab, part, params) && !this.#isUnselected(part)) {
      const { position } = this.#simulation
      const series = { part, position, numbers: [a, b, c, d], params, acted, events: [number] }
      this.series.push(series)
      this.#latestSeries.set(part, series)
    }
  }

  /** Whether a part belongs to an alternative that runs beside the selected one. */
  #isUnselected(part: number): boolean {
    const name = this.#lab.partRegistry.names[part]
    return this.#lab.diagrams.some(({ key, unselected }) =>
      unselected?.(this.#simulation.params as never).some((each) => name === `${key}.${each}`),
    )
  }

  /** The times of the readings depend only on the lab, so a run gives the same moments however it was played. */
  sampled(time: Millis): void {
    let period = this.#period
    while (time > period * MAX_READINGS) period *= 2
    const isDue = Math.floor(time / period) > Math.floor((time - this.#lab.sampleInterval) / period)
    if (!isDue || time <= this.#lastReading) return
    this.#lastReading = time
    const caption = readCaption(this.#lab, this.#simulation, time)
    const severity = severityOf(caption)
    const previous = this.conditions.at(-1)?.caption
    if (previous && severityOf(previous) === severity && (severity === 0 || previous.kind === caption.kind)) return
    const { number: event, params } = this.#simulation
    this.conditions.push({ position: { time, event }, caption, params })
    if (HARMS[severity] !== this.harms.at(-1)?.harm) this.harms = [...this.harms, { from: time, harm: HARMS[severity] }]
  }

  /** Discards everything after a position, when the run branches there. A reading follows all events of its instant. */
  truncate({ event, time }: Position): void {
    this.conditions = this.conditions.filter(({ position }) => position.time < time)
    this.harms = this.harms.filter(({ from }) => from < time)
    this.#lastReading = Math.min(this.#lastReading, time - this.#lab.sampleInterval / 2)
    this.series = this.series
      .filter(({ position }) => position.event <= event)
      .map((series) => ({ ...series, events: series.events.filter((each) => each <= event) }))
    this.#latestSeries = new Map(this.series.map((series) => [series.part, series]))
  }

  /** Returns a log that continues this one from the position of a copy of the run. */
  branch(copy: AnySimulation): MomentLog {
    const log = new MomentLog(this.#lab, copy)
    log.conditions = this.conditions
    log.series = this.series
    log.#lastReading = this.#lastReading
    log.truncate(copy.position)
    return log
  }
}
