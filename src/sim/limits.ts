import type { Millis } from '../base/units.ts'
import { estimateBytes } from './memory-estimate.ts'

/** The resource limit that stopped a run: pending events, state size, events at one timestamp, or the model's own. */
export type ExceededLimit = 'waiting' | 'memory' | 'instant' | 'halted'

/** Maximum size of the simulation state in bytes. */
export const MAX_MEMORY = 24 * 1024 * 1024
/** More events at one timestamp are treated as an infinite loop. 10,000 synchronised nodes need a tenth of this. */
export const MAX_EVENTS_PER_INSTANT = 1_000_000
/** Events between memory checks, which keeps their overhead below 1%. Must be a multiple of `BUDGET_CHECK_INTERVAL`. */
const MEMORY_CHECK_INTERVAL = 16_384

/** Detects runs that use too much memory or stop advancing in time. */
export class LimitMonitor {
  /** The current timestamp. `#since` is the event number at which it was first seen. */
  #instant: Millis = -1
  #since = 0

  /** Returns the limit that was exceeded, if any. Call it every `BUDGET_CHECK_INTERVAL` events. */
  excess(now: Millis, event: number, world: unknown): ExceededLimit | undefined {
    if (now !== this.#instant || event < this.#since) {
      this.#instant = now
      this.#since = event
    }
    if (event - this.#since > MAX_EVENTS_PER_INSTANT) return 'instant'
    return event % MEMORY_CHECK_INTERVAL === 0 && estimateBytes(world) > MAX_MEMORY ? 'memory' : undefined
  }
}
