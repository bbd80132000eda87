import type { Millis } from '../base/units.ts'
import { type Caption, severityOf } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Figure } from '../contract/without.ts'
import type { Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { readCaption } from './caption.ts'
import { listToldFigures } from './effect.ts'
import { outerTargets } from './outer-targets.ts'
import { isUnlogged } from './unlogged.ts'

/** How much of Play's time passes between two readings of the caption. */
const READING_PERIOD: Millis = 200
/** The period doubles whenever a run has lasted this many periods, because the timeline has about 1,000 pixels. */
const MAX_READINGS = 2000
/** Harm has ended once the caption has been calm for this much playback. */
export const MIN_CALM: Millis = 3000
/** Repeats are counted up to this number. */
export const MAX_REPEATS = 1000

/** A period, starting at `position`, in which the caption kept its kind and severity. All calm captions are alike. */
export interface LoggedCaption {
  readonly position: Position
  readonly caption: Caption
}

/** The values of the log's figures at one position. */
export interface Reading {
  readonly position: Position
  readonly values: readonly number[]
  readonly extent: Caption['extent']
  readonly params: unknown
}

/** One occurrence of a part, with the values and settings that applied. */
export interface LoggedEvent {
  readonly part: number
  readonly position: Position
  readonly numbers: readonly number[]
  readonly params: unknown
  readonly acted: number
  /** How many times its part has occurred since the last act, including this time. */
  readonly repeat: number
}

/** Records what a run's moments are made from: the changes of its caption, its figures and its notable events. */
export class MomentLog {
  readonly #lab: AnyLab
  readonly #simulation: AnySimulation
  readonly #period: Millis
  /** By part: whether it is a response, or is logged and reports trouble or changes the state of the main machine. */
  readonly #isNotable: readonly boolean[]
  readonly figures: readonly Figure[]
  #latest = new Map<number, LoggedEvent>()
  captions: LoggedCaption[] = []
  readings: Reading[] = []
  events: LoggedEvent[] = []

  constructor(lab: AnyLab, simulation: AnySimulation) {
    this.#lab = lab
    this.#simulation = simulation
    this.#period = READING_PERIOD * playSpeedOf(lab)
    this.figures = listToldFigures(lab)
    const targets = outerTargets(lab, lab.main)
    this.#isNotable = lab.partRegistry.texts.map(
      ({ isFault, isResponse, quiet, tone = 'plain' }, part) =>
        isFault ?? isResponse ?? (!quiet && (targets[part] !== undefined || tone !== 'plain')),
    )
  }

  /** Call it once for each occurrence, and not again in a replay. */
  onPart(part: number, a: number, b: number, c: number, d: number): void {
    if (!this.#isNotable[part]) return
    const { acted, params } = this.#simulation
    const latest = this.#latest.get(part)
    const repeat = latest?.acted === acted ? latest.repeat + 1 : 1
    if (repeat > MAX_REPEATS || isUnlogged(this.#lab, part, params)) return
    const event = { part, position: this.#simulation.position, numbers: [a, b, c, d], params, acted, repeat }
    this.events.push(event)
    this.#latest.set(part, event)
  }

  /** The times of the readings depend only on the lab, so a run gives the same moments however it was played. */
  sampled(time: Millis): void {
    let period = this.#period
    while (time > period * MAX_READINGS) period *= 2
    const isDue = Math.floor(time / period) > Math.floor((time - this.#lab.sampleInterval) / period)
    if (!isDue || time <= (this.readings.at(-1)?.position.time ?? -1)) return
    const caption = readCaption(this.#lab, this.#simulation, time)
    const severity = severityOf(caption)
    const { number: event, params, world } = this.#simulation
    const position = { time, event }
    const values = this.figures.map(({ read }) => read(world, params as never, time) || 0)
    this.readings.push({ position, values, extent: caption.extent, params })
    const previous = this.captions.at(-1)?.caption
    if (previous && severityOf(previous) === severity && (severity === 0 || previous.kind === caption.kind)) return
    this.captions.push({ position, caption })
  }

  /** Discards everything after a position, when the run branches there. A reading follows all events of its instant. */
  truncate({ event, time }: Position): void {
    this.captions = this.captions.filter(({ position }) => position.time < time)
    this.readings = this.readings.filter(({ position }) => position.time < time)
    this.events = this.events.filter(({ position }) => position.event <= event)
    this.#latest = new Map(this.events.map((each) => [each.part, each]))
  }

  /** Returns a log that continues this one from the position of a copy of the run. */
  branch(copy: AnySimulation): MomentLog {
    const log = new MomentLog(this.#lab, copy)
    log.captions = this.captions
    log.readings = this.readings
    log.events = this.events
    log.truncate(copy.position)
    return log
  }
}
