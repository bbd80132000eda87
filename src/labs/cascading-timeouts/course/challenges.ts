import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'
import { createOutageActions, hedgingParams, retryStormParams } from '../presets.ts'

export const challenges = defineChallenges<typeof params>([
  {
    key: 'serve',
    title: 'Keep goodput under overload',
    text:
      'Five requests arrive per second, and C can serve 2.5. Average at least 2.25 successful requests per ' +
      'second over two minutes.',
    fixed: { arrivalRate: 5, serviceTime: 4000, workers: 10, callTimeout: 5000, patience: 10_000, depth: 3 },
    until: 120_000,
    goals: [{ probe: 'goodRate', atLeast: 2.25 }],
    controls: ['begins', 'cancels', 'passesDeadline', 'queueRoom'],
    screen: { chart: 'work', pictureHeight: 230 },
    explain(_missed, { queueRoom }, { wasted = 0 }) {
      if (wasted > 0.1)
        return (
          'C spent {wasted} of its work on calls that nobody waited for. A call takes 4 s and times out after 5 s, ' +
          'so one that has queued for over 1 s cannot succeed.'
        )
      if (queueRoom < 5)
        return (
          'With so little queue, C rejects calls while it is busy, ' +
          'and then has idle workers until the next ones arrive.'
        )
      return undefined
    },
    hint: 'C is always busy. Which of the calls that it starts can still meet their deadline?',
    solution: { begins: 'canFinish' },
    explanation:
      'C rejects a call that cannot finish before its deadline, so its capacity goes to responses that somebody ' +
      'still waits for.',
  },
  {
    key: 'storm',
    title: 'Recover from a retry storm',
    text:
      'At 225 calls per second, 3% fail immediately, and C stops for 5 s. Keep user errors within 0.5% before ' +
      'the outage, and return to 95% success within 20 s after it.',
    background:
      'A **retry budget** limits all of a service’s retries together. Some budgets allow a share of the ' +
      'traffic, and others hold tokens that failures spend and successes refill.',
    fixed: { ...retryStormParams, retryAttempts: 2, arrivalRate: 225, errorShare: 0.03, rules: 'own' },
    acts: createOutageActions(20_000, 25_000),
    until: 60_000,
    goals: [
      { probe: 'failedBefore', atMost: 0.005 },
      { probe: 'recovery', atMost: 20_000 },
    ],
    controls: ['budget', 'breaker'],
    screen: { chart: 'load' },
    explain(missed, { budget }) {
      if (missed === 'failedBefore')
        return 'Too few of the occasional errors were retried in time, so they reached users even before the outage.'
      if (budget === 'none')
        return (
          'Calls that timed out were retried without a budget. The retries kept C overloaded after the outage, ' +
          'which caused more timeouts.'
        )
      return (
        'C has little spare capacity, and this budget still allows enough retries to keep its backlog from ' +
        'draining in time.'
      )
    },
    hint: 'Retries hide occasional errors but amplify overload. Use a retry budget that only successes refill.',
    solution: { budget: 'grpc' },
    explanation:
      'Successes refill the budget, so occasional errors are retried. An outage empties it, and C drains its ' +
      'backlog without the extra load.',
  },
  {
    key: 'tail',
    title: 'Cut tail latency',
    text: '3% of calls take ten times as long. Keep 99% of requests within 230 ms while adding at most 8% more calls at C.',
    background:
      'A caller that has no response after the **hedging delay** sends a duplicate, and uses whichever response ' +
      'comes first.',
    fixed: { ...hedgingParams },
    until: 30_000,
    goals: [
      { probe: 'slowOrFailed', atMost: 0.01 },
      { probe: 'extraCalls', atMost: 0.08 },
    ],
    controls: ['hedgeAfter', 'cancels'],
    screen: { chart: 'times', series: ['p95', 'p99'] },
    explain(_missed, { hedgeAfter, cancels }, { extraCalls = 0 }) {
      if (hedgeAfter === 0)
        return 'Without hedging, a request that meets a slow call waits for all of it, and 3% of calls are slow.'
      if (!cancels && extraCalls > 0.08)
        return (
          'The losing attempt is not cancelled, so it keeps a worker at C busy. ' +
          'Other calls then queue, and are hedged too.'
        )
      if (extraCalls > 0.08)
        return (
          'After {hedgeAfter}, many normal calls are still running, so they are hedged too. That added {extraCalls} ' +
          'to the calls at C.'
        )
      return 'The second attempt starts only after {hedgeAfter}. Too often, neither attempt finished within 230 ms.'
    },
    hint: 'A hedged request does not wait for an error. What should happen to the slower attempt?',
    solution: { hedgeAfter: 150, cancels: true },
    explanation:
      'After 150 ms, few calls but the slow ones are still running, so few are duplicated. Cancelling the ' +
      'slower attempt frees its worker.',
  },
])
