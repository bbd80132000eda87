import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params/index.ts'
import type { BreakerWorld } from './world.ts'

const unchecked = 'the lock was disabled during this run'

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, BreakerWorld>[] = [
  {
    key: 'openRefuses',
    label: 'While Open, no call reaches the backend',
    holds: ({ audit }) => (audit.wasUnlocked ? undefined : audit.allowedWhileOpen === 0),
    unchecked,
  },
  {
    key: 'permits',
    label: 'Never more probes in flight than permitted',
    holds: ({ audit, totals }) => (audit.wasUnlocked ? undefined : totals.extraProbes === 0),
    unchecked,
  },
  {
    key: 'policy',
    label: 'The breaker opens only when its trip condition is met',
    holds: ({ audit, history }) => (audit.wasUnlocked || !history.known ? undefined : audit.unjustifiedOpens === 0),
    unchecked: 'the lock was disabled during this run, or the window was just resized',
  },
  {
    key: 'counters',
    label: 'The breaker’s counters match an independent count',
    holds: ({ audit, breaker }) =>
      audit.wasUnlocked
        ? undefined
        : breaker.total === audit.arrived &&
          breaker.rejected === audit.rejected &&
          breaker.inFlight === audit.inFlight &&
          breaker.successes + breaker.failed + breaker.ignored + breaker.late === audit.ended,
    unchecked,
  },
]
