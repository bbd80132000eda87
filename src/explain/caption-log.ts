import type { Millis } from '../base/units.ts'
import { type Caption, severityOf } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Figure } from '../contract/without.ts'
import type { HealthReading } from '../scenario/unhealthy-periods.ts'
import type { Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { readCaption } from './caption.ts'
import { listToldFigures } from './figures.ts'

/** The caption is sampled this often, in playback time. */
const READING_PERIOD: Millis = 200
/**
 * The caption's sampling interval doubles whenever a run has lasted this many intervals, because the timeline is only
 * about 1,000 pixels wide.
 */
const MAX_READINGS = 2000

/** A caption, and the position from which the run kept that kind and severity. Healthy captions count as one kind. */
interface LoggedCaption extends HealthReading {
  readonly caption: Caption
}

/** The lab's totals, such as failed requests, at one position, in the order of `CaptionLog.figures`. */
export interface FigureSample {
  readonly position: Position
  readonly values: readonly number[]
  readonly params: unknown
}

/**
 * Records how a run's caption and totals change over time. Incidents are derived from this log, so a caption must be
 * computed from the live run and cannot depend on an incident.
 */
export class CaptionLog {
  readonly #lab: AnyLab
  readonly #simulation: AnySimulation
  readonly #period: Millis
  readonly figures: readonly Figure[]
  captions: LoggedCaption[] = []
  readings: FigureSample[] = []

  constructor(lab: AnyLab, simulation: AnySimulation) {
    this.#lab = lab
    this.#simulation = simulation
    this.#period = READING_PERIOD * playSpeedOf(lab)
    this.figures = listToldFigures(lab)
  }

  /**
   * Samples the run if a sample is due. The times depend only on the lab, so playback speed does not affect the log.
   */
  sampled(time: Millis): void {
    let period = this.#period
    while (time > period * MAX_READINGS) period *= 2
    const isDue = Math.floor(time / period) > Math.floor((time - this.#lab.sampleInterval) / period)
    if (!isDue || time <= (this.readings.at(-1)?.position.time ?? -1)) return
    const caption = readCaption(this.#lab, this.#simulation, time)
    const severity = severityOf(caption)
    const { number: event, params, world } = this.#simulation
    const position = { time, event }
    const values = this.figures.map(({ read }) => read(world, params, time) || 0)
    this.readings.push({ position, values, params })
    const hasLatentFault = this.#lab.play?.without.hasLatentFault?.(world, time)
    const previous = this.captions.at(-1)
    const isSame = previous && severityOf(previous.caption) === severity && previous.hasLatentFault === hasLatentFault
    if (isSame && (severity === 0 || previous.caption.kind === caption.kind)) return
    this.captions.push({ position, caption, hasLatentFault })
  }

  /** Discards the entries from `time` on, because the user has rewound the run and changed it there. */
  truncate(time: Millis): void {
    this.captions = this.captions.filter(({ position }) => position.time < time)
    this.readings = this.readings.filter(({ position }) => position.time < time)
  }
}
