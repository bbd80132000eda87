import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/health-checks.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** This many consecutive passes make the status 'pass'. */
  rise: number
  /** This many consecutive failures make the status 'fail'. */
  fall: number
}

/** The load balancer has one instance for each replica. */
export class Check {
  /**
   * Read after each result. It is 'unknown' until rise or fall
   * is first reached, and changes only when one is reached.
   * A replica gets traffic unless its status is 'fail'.
   */
  status: 'unknown' | 'pass' | 'fail' = 'unknown'

  constructor(private readonly config: Config) {}

  /** Reports how a probe ended. A timeout is a failure too. */
  record(result: 'pass' | 'fail' | 'timeout'): void {}
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'easy',
  title: 'Active health check',
  problem:
    'Write a load balancer’s **active health check**. Your class gets each probe result of one pod, and its status ' +
    'decides whether that pod gets traffic. The skeleton removes none. The diagram follows auth-1.',
  starter: { design: skeleton },
  scenario: {
    preset: 'cache-down',
    keepActs: false,
    set: { liveReads: 'none', lbInterval: 2000, probeLoss: 0.05 },
    acts: [
      { at: 6000, do: 'hang', with: { replica: 0 } },
      { at: 26_000, do: 'heal' },
    ],
  },
  requirements: rules,
  hints: [
    'Count consecutive passes and consecutive failures. Anything other than a pass is a failure.',
    'Each result increments one counter and resets the other.',
    'Set the status when a counter has reached its threshold. Otherwise leave the status as it is.',
  ],
  hintsFor: { timeout: [1], forgive: [2], readmit: [3], relapse: [2] },
  reference: { design: solution },
  explanation:
    'record() keeps two counters, and each result resets the opposite one. Between the thresholds the status stays, ' +
    'so one lost probe does not remove a pod, and one lucky probe does not readmit it. The load balancer times ' +
    'the probes here, so the other methods and the endpoints are not needed for this task.',
  screen: {
    metrics: [
      metric('In rotation', 'available', 'pods', { tone: 'fine' }),
      metric('Failed', 'failed', 'requests', { tone: 'failed' }),
      metric('False removals', 'falseRemovals', 'of healthy pods'),
    ],
    chart: 'rotation',
  },
  speed: 2,
}
