import { defineChallenges } from '../../../contract/declare.ts'
import { isThrottled, type params } from '../params.ts'
import { pauseAction } from '../presets.ts'

/** Tuning challenges, each scored across several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'second-try',
    title: 'Retry without a storm',
    text:
      '5% of attempts fail at random, so set “Client response” to retry. The service pauses for 10 s. ' +
      'Achieve a success rate of at least 98% between 60 s and 120 s.',
    fixed: { errors: 0.05, arrivalRate: 200, timeout: 1000, waiting: 'fixed' },
    acts: [pauseAction(3000, 10_000)],
    until: 120_000,
    goals: [{ probe: 'lately', atLeast: 0.98 }],
    controls: ['late', 'tries', 'tryAfter', 'budget'],
    screen: { chart: 'calls', diagram: 'condition' },
    explain(_missed, { late, tries, budget }, { work = 0, lately = 0 }) {
      if (isThrottled({ late }))
        return (
          'Clients respond to failures by sending less instead of retrying, ' +
          'so no failed attempt is ever made up for.'
        )
      if (late === 'none' || tries === 0)
        return 'Clients do not retry, so the 5% of attempts that fail at random all reach users.'
      if (work > 1000)
        return (
          'The queue never drained after the pause. ' +
          'Requests time out in it, and their retries keep the load too high.'
        )
      if (lately > 0.93 && budget > 0 && budget <= 0.05)
        return (
          'The service recovered, but a budget of {budget} is too small ' +
          'to retry all the attempts that fail at random.'
        )
      return 'Retries added load while the queue was draining, so requests were still failing after 60 s.'
    },
    hint: 'Without retries, the success rate is 95% at best. How large a retry budget covers the other 5%?',
    solution: { budget: 0.1 },
    explanation:
      'A budget of 10% covers the 5% of random failures. It adds less load than the service has to spare, so ' +
      'the queue drains after the pause.',
    further: [
      {
        title: 'After a pause of 30 s, 98% succeed in the fourth minute',
        acts: [pauseAction(3000, 30_000)],
        until: 240_000,
        goals: [{ probe: 'lately', atLeast: 0.98 }],
        misses: [
          {
            text:
              'These settings survive a short pause, but after a longer one, the retries keep the service overloaded. ' +
              'A delay only postpones retries. Something must limit their number.',
          },
        ],
      },
    ],
  },
  {
    key: 'help',
    title: 'Scale without overshooting',
    text:
      'The load is 360 requests/s and the capacity is 300. Scaling lags by 5 s, and clients do not retry. ' +
      'Achieve 90% success in the fourth minute without ever exceeding a capacity of 440.',
    background:
      '**Capacity feedback** changes the capacity as the queue grows. The **feedback gain** is the size of that ' +
      'change per second of queued work.',
    fixed: { arrivalRate: 360, late: 'none', actsAfter: 5000, timeout: 1000, room: 5000 },
    until: 240_000,
    goals: [
      { probe: 'lately', atLeast: 0.9 },
      { probe: 'most', atMost: 440 },
    ],
    controls: ['waiting', 'strength'],
    screen: { chart: 'capacity', diagram: 'condition' },
    explain(_missed, { waiting }, { most = 0 }) {
      if (waiting !== 'added')
        return 'Nothing adds capacity, so the load stays above it and requests time out in the queue.'
      if (most > 440)
        return (
          'With a gain of {strength}, the controller reacts strongly to a queue that it sees 5 s late, so capacity ' +
          'overshot to {most}.'
        )
      return (
        'With a gain of {strength}, enough capacity is added only while the queue is ' +
        'so long that requests time out.'
      )
    },
    hint: 'A high gain overshoots because of the delay. A low gain leaves the queue too long.',
    solution: { waiting: 'added', strength: 0.3 },
    explanation:
      'Adding capacity as the queue grows is a balancing loop. A moderate gain shortens the queue enough, ' +
      'without overreacting to a reading that is 5 s old.',
  },
])
