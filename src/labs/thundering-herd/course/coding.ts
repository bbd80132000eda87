import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import reference from '../design/reference.ts?raw'
import type { HerdWorld } from '../model/world.ts'
import type { params } from '../params.ts'
import { rules } from './coding-rules.ts'

const skeleton = `// All times are in milliseconds.
export interface Config {
  /** A query usually takes this long, and may take 50% more. */
  queryTime: number
  /** How long after its expiry a value may still be served. */
  grace: number
}

// All servers share one instance, so a field can act as a
// distributed lock. Math.random() is available.
export class RefreshPolicy {
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  /**
   * Decides what one reader does:
   * 'serve': take the cached value, whatever its age.
   * 'refresh': query the database, then cache and take the result.
   * 'wait': call read() again in about 50 ms.
   * expiresAt: when the cached value becomes, or became, stale.
   *   It is undefined if the cache has no value for this key.
   */
  read(key: string, expiresAt: number | undefined, now: number) {
    if (expiresAt !== undefined && now < expiresAt) return 'serve'
    return 'refresh'
  }

  /**
   * A refresh has cached its value, or its query has failed.
   * A reader that crashes during its refresh never calls this.
   */
  onRefreshEnd(key: string, succeeded: boolean, now: number) {}
}
`

export const codingTask: CodingTask<typeof params, HerdWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'Refresh policy',
  problem:
    'A cached value expires while 10,000 clients read it. Write the **refresh policy** that decides whether each reader ' +
    'queries the database, waits or takes the cached value. The skeleton sends every reader that misses to the database.',
  starter: { design: skeleton },
  scenario: { preset: 'expiry', set: { grace: 2000 } },
  requirements: rules,
  hints: [
    'Keep a lock for each key. The reader that takes it refreshes. The others take the stale value during the grace ' +
      'period, and otherwise wait.',
    'A crashed reader never releases its lock, so store the time at which the lock expires. Derive it from queryTime.',
    'Release the lock when a refresh succeeds. If you also release it after a failure, the next reader queries at once.',
  ],
  hintsFor: { crowd: [1], stale: [1], cold: [1], keys: [1], crash: [2], slow: [2], grace: [1], outage: [3] },
  reference: { design: reference },
  explanation:
    'One reader per key takes a lock and refreshes, while the others take the stale value or wait. The lock expires after ' +
    'three query times: a much shorter one admits duplicate queries, and a much longer one blocks readers after a crash. ' +
    'Probabilistic early refresh also prevents the stampede at expiry, but it cannot protect a cold cache.',
  screen: {
    metrics: [
      metric('Database queries', 'queries', '({needed} needed)'),
      metric('Over 200 ms', 'slow', '({failed} failed)'),
    ],
    chart: 'reads',
  },
}
