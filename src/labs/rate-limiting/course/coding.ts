import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/token-bucket.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** Maximum number of tokens. A new bucket is full. */
  capacity: number
  /** Tokens added per second, continuously: fractions add up. */
  refillRate: number
}

export class TokenBucket {
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  /**
   * Returns true to allow a request, or false to reject it.
   * key: the user who sent it. Each has its own bucket.
   * now: the time in milliseconds.
   * cost: the tokens that it takes. A rejected one takes none.
   */
  allow(key: string, now: number, cost: number): boolean {
    return true
  }
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'easy',
  title: 'Token bucket',
  problem:
    'Write a **token bucket** that limits each user. The simulation calls your class once for every request. ' +
    'The skeleton allows all of them.',
  starter: { design: skeleton },
  scenario: { preset: 'token-bucket' },
  requirements: rules,
  hints: [
    'Keep a Map from each key to its number of tokens and the time at which that number was computed.',
    'You need no timer. On each request, first add the tokens that were earned since the previous one.',
    'The bucket holds min(capacity, tokens + (now - last) / 1000 * refillRate). Subtract the cost only if it is covered.',
  ],
  hintsFor: { burst: [1, 3], refill: [2, 3], fractions: [3], rejection: [3], cap: [3], keys: [1], cost: [3] },
  reference: { design: solution },
  explanation:
    'It stores two numbers per key, and computes the refill when a request arrives. A rejection changes nothing, so ' +
    'retrying does not extend the wait. ' +
    'Its other methods serve Retry-After and multi-tier limits, which this task does not need.',
  screen: {
    metrics: [metric('Allowed', 'admitted', 'calls', { tone: 'fine' }), metric('Rejected', 'refused', 'calls')],
    chart: 'outcomes',
  },
}
