import type { Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Simulation } from '../sim/simulation.ts'
import { readCaption } from '../explain/caption.ts'
import type { HarmSpan } from './protocol.ts'

/** How much of Play's time passes between two readings of the caption. */
const READING_PERIOD: Millis = 200
/** A long run is read less often, because the timeline has about this many pixels. */
const MAX_READINGS = 1000

/** Records when the caption reported harm, so that the state strip can agree with it. */
export class HarmHistory {
  readonly #lab: AnyLab
  readonly #period: Millis
  #spans: HarmSpan[] = []
  #nextReading: Millis = 0

  constructor(lab: AnyLab) {
    this.#lab = lab
    this.#period = READING_PERIOD * playSpeedOf(lab)
  }

  get spans(): readonly HarmSpan[] {
    return this.#spans
  }

  record(time: Millis, simulation: Simulation<unknown, unknown, unknown>): void {
    if (time < this.#nextReading) return
    this.#nextReading = time + Math.max(this.#period, time / MAX_READINGS)
    const caption = readCaption(this.#lab, simulation, time)
    const harm = isCalm(caption) ? undefined : caption.tone === 'failed' ? 'failed' : 'caution'
    if (harm !== this.#spans.at(-1)?.harm) this.#spans = [...this.#spans, { from: time, harm }]
  }

  /** Discards everything after a time, when the run branches there. */
  truncate(time: Millis): void {
    this.#spans = this.#spans.filter(({ from }) => from <= time)
    this.#nextReading = Math.min(this.#nextReading, time)
  }
}
