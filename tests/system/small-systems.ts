import type { PlannedAct } from '../../src/contract/preset.ts'
import type { Run } from './run.ts'

/** A service whose requests all take `time` milliseconds. */
export const constant = (time: number, rest: object = {}): object => ({
  serviceTime: `${time}ms`,
  distribution: 'constant',
  ...rest,
})

interface Extras {
  readonly a?: object
  readonly traffic?: object
  readonly faults?: readonly object[]
}

/** Ten evenly spaced requests per second to `a`. The first arrives at 100 ms. */
export const single = (a: object, { faults = [], traffic }: Extras = {}): object => ({
  traffic: { to: 'a', rate: 10, arrivals: 'constant', ...traffic },
  services: { a },
  faults,
})

/** The same traffic to an `a` that takes no time and calls `b`. */
export const pair = (call: object, b: object, rest: Extras = {}): object => ({
  ...single({}, rest),
  services: { a: constant(0, { calls: { b: call }, ...rest.a }), b },
})

/** Stops that traffic after `count` requests. */
export const only = (count: number): { acts: readonly PlannedAct[] } => ({
  acts: [{ at: 100 * count + 1, set: { 'traffic.rate': 0 } }],
})

export const read = (run: Run, ...probes: readonly string[]): number[] => probes.map((probe) => run.read(probe))
