import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/circuit-breaker.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** While closed, the window holds this many recent results. */
  windowSize: number
  /** This many failures in the window open the breaker. */
  failureThreshold: number
  /** But not until the window holds this many results. */
  minimumCalls: number
  /** Milliseconds from opening until a probe is allowed. */
  recoveryTimeout: number
  /** Probes (trial calls) in flight at once while half-open. */
  maxProbes: number
  /** Successful probes that close it. One failure reopens it. */
  successThreshold: number
}

/** An 'ignored' call has ended, but does not count as a result. */
type Outcome = 'success' | 'failure' | 'ignored'

export class CircuitBreaker {
  /** Read after each call. Every change clears all counts. */
  state: 'closed' | 'open' | 'half-open' = 'closed'

  constructor(private readonly config: Config) {}

  /**
   * Returns a permit to allow a call, or undefined to reject it.
   * A permit is any number that you choose. record() gets it back.
   * now: the time in milliseconds.
   */
  allow(now: number): number | undefined {
    return 1
  }

  /**
   * Reports how an allowed call ended. Discard the result if the
   * state has changed since the call was allowed. Any result, even
   * a success, can complete minimumCalls and open the breaker.
   */
  record(permit: number, outcome: Outcome, now: number): void {}

  /**
   * Restore breaker calls this. It closes the breaker and clears all counts.
   * It is a change of state, even if the breaker was closed.
   * To leave resetting out, delete this method.
   */
  override(state: 'closed', now: number): void {}
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'Circuit breaker',
  problem:
    'Write a **circuit breaker**. The simulation asks your class before every call, and reports how each allowed call ' +
    'ended. The skeleton never opens: fill in **allow()**, **record()** and **override()**. At the exact instant ' +
    'when the recovery timeout ends, either decision passes.',
  starter: { design: skeleton },
  scenario: { preset: 'outage' },
  requirements: rules,
  hints: [
    'Keep the latest results in an array. After adding one, drop the oldest beyond windowSize and count the failures.',
    'You need no timer. Store when the breaker opened, and let allow() go half-open once the recovery timeout has passed.',
    'While half-open, count the probes in flight: add one in allow(), and subtract one in record() for every outcome.',
    'Change state in one method that clears all counts and increments a generation number. Return that number as the ' +
      'permit, and discard results with an older one.',
  ],
  hintsFor: {
    trip: [1],
    window: [1],
    timeout: [2],
    close: [4],
    reopen: [2, 4],
    probes: [3],
    late: [4],
    reset: [4],
    minimum: 'Judge the failures only once the window holds minimumCalls results.',
  },
  reference: { design: solution },
  explanation:
    'Every state change goes through enter(), which clears the counts and starts a new generation. The permit is that ' +
    'generation, so a slow call from before the outage cannot be mistaken for a probe. Its forced states and execute() ' +
    'are not needed for this task.',
  screen: {
    metrics: [
      { label: 'Sent to a dead backend', probe: 'wastedShare', note: 'of calls' },
      { label: 'Rejected needlessly', probe: 'needlessShare', note: 'of calls' },
    ],
    chart: 'outcomes',
  },
  speed: 2,
}
