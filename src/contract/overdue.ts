import type { Millis } from '../base/units.ts'
import type { Params, Values } from './param.ts'

/** A run that has `count` overdue requests. */
export interface OverdueRun<P extends Params, World> {
  readonly count: number
  readonly world: World
  readonly params: Values<P>
  readonly now: Millis
}

/** Returns what a probe would read if the overdue requests never got a response. */
export type WorstCase<P extends Params, World> = (value: number, run: OverdueRun<P, World>) => number

/**
 * A request is overdue if it is still in flight long after it should have completed. Probes that count only completed
 * requests would make such a run look healthy, so goals and sweeps use their worst case instead.
 */
export interface Overdue<P extends Params, World> {
  readonly count: (world: World, params: Values<P>, now: Millis) => number
  /** Names the count in reports, if it includes more than requests. */
  readonly label?: string
  /** By probe. */
  readonly worstCases: Readonly<Record<string, WorstCase<P, World>>>
}
