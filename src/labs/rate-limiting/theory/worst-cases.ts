import { coordinate, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import type { LimiterConfig } from '../../../engines/rate-limit/limiter.ts'
import { worstCasePeak } from './adversary.ts'

const WINDOW = 60

/** The parameter values at which a formula is evaluated. */
export type TheoryPoint = Readonly<Record<string, number>>

/** Shared setup for the worst-case results. The adversary is deterministic, so one measurement is exact. */
const worstCase = (max: (N: number) => number, row: Omit<TheoryRow, 'at'>, configOf: (N: number) => LimiterConfig) =>
  ({
    x: { name: 'N', label: 'Limit N per window', min: 10, max: 200 },
    y: { label: 'Peak requests per window' },
    curves: [{}],
    expected: (at: TheoryPoint) => max(coordinate(at, 'N')),
    measure(at: TheoryPoint) {
      const N = Math.round(coordinate(at, 'N'))
      return { value: worstCasePeak(configOf(N), N, WINDOW), error: 0 }
    },
    replications: 1,
    rows: [{ at: { N: 100 }, ...row }],
  }) satisfies Partial<Theory>

/** Each limiter's worst-case number of allowed requests per window. */
export const worstCases: readonly Theory[] = [
  {
    key: 'fixedWindowWorst',
    title: 'A fixed window allows twice its limit at a boundary',
    law: 'peak in any window-length interval = 2N',
    source: 'Folklore; N at the end of one window and N at the start of the next',
    pitfall: 'Averages hide this. It appears only when a burst straddles the boundary.',
    ...worstCase(
      (N) => 2 * N,
      { printed: 200, absolute: 0 },
      (N) => ({
        kind: 'fixedWindow',
        limit: N,
        window: WINDOW,
        starts: 'clock',
      }),
    ),
  },
  {
    key: 'slidingLogWorst',
    title: 'A sliding log never exceeds its limit',
    law: 'peak in any window-length interval = N',
    source: 'By construction',
    pitfall: 'It stores up to N timestamps per key.',
    ...worstCase(
      (N) => N,
      { printed: 100, absolute: 0 },
      (N) => ({
        kind: 'slidingLog',
        limit: N,
        window: WINDOW,
        edge: 'halfOpen',
      }),
    ),
  },
  {
    key: 'slidingCounterWorst',
    title: 'The two-window estimate is not safe against an adversary',
    law: 'after N requests at a boundary, f · N more pass by fraction f of the next window, approaching 2N',
    source: 'Cloudflare 2017 reports 0.003% of requests misjudged; that is real traffic, not an adversary',
    pitfall: 'The small average error says nothing about the worst case.',
    ...worstCase(
      (N) => 2 * N - 1,
      { printed: 199, absolute: 1 },
      (N) => ({
        kind: 'slidingCounter',
        limit: N,
        window: WINDOW,
        passes: 'fits',
      }),
    ),
  },
  {
    key: 'tokenBucketWorst',
    title: 'A token bucket allows its capacity plus one window of refill',
    law:
      'peak in an interval T ≤ b + rT (Cruz); with b = rW = N, ' +
      'that is 2N in a closed window and 2N − 1 in a half-open one',
    source: 'R. L. Cruz 1991, (σ, ρ) traffic',
    pitfall: 'A capacity of N with a refill of N per window does not enforce “N per window”.',
    ...worstCase(
      (N) => 2 * N - 1,
      { absolute: 0 },
      (N) => ({ kind: 'tokenBucket', rate: N / WINDOW, capacity: N }),
    ),
  },
]
