import type { FurtherCheck } from '../../../contract/check.ts'
import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

/** Tuning challenges, each evaluated over several seeds. */
const otherOutages: readonly FurtherCheck[] = [
  {
    title: 'It opens within 5 s if every response is a 5xx',
    fixed: { clientErrors: 0 },
    acts: [{ at: 5000, set: { serverErrors: 1 } }],
    until: 10_000,
    goals: [{ probe: 'opens', atLeast: 1 }],
    misses: [{ text: 'The breaker handles this incident, but it stayed closed while every call got a 5xx.' }],
  },
  {
    title: 'It opens within 5 s if every connection fails',
    fixed: { downKind: 'refusing' },
    acts: [{ at: 5000, do: 'kill' }],
    until: 10_000,
    goals: [{ probe: 'opens', atLeast: 1 }],
    misses: [{ text: 'The breaker handles this incident, but it stayed closed while every connection failed.' }],
  },
]

export const challenges = defineChallenges<typeof params>([
  {
    key: 'outage',
    title: 'Survive a 30 s outage',
    text:
      'The backend is unresponsive for 30 s and calls time out after 800 ms. Waste at most 2% of all calls on ' +
      'it, and close the breaker within 5 s of its recovery, whenever that comes.',
    fixed: { arrivalRate: 20, callTimeout: 800, connectionErrors: 0, downKind: 'silent' },
    acts: [
      { at: 10_000, do: 'kill' },
      { at: 40_000, set: { backend: 'up' } },
    ],
    until: 80_000,
    goals: [
      { probe: 'wastedShare', atMost: 0.02 },
      { probe: 'timeToRecover', atMost: 5000 },
      // The backend may recover just after a probe was sent. That probe's timeout and the next probes take about 1 s.
      { probe: 'longestWait', atMost: 4000 },
    ],
    controls: ['failuresToOpen', 'openWait', 'probesToClose'],
    screen: { chart: 'outcomes', pictureHeight: 260 },
    explain(missed, _settings, { opens = 0 }) {
      if (opens === 0) return 'The breaker never opened, so every call during the outage waited for its timeout.'
      if (missed === 'wastedShare')
        return (
          '{wasted} calls went to the unresponsive backend. Failed probes account for {reopens}, and the rest were ' +
          'sent before the failure count reached {failuresToOpen}.'
        )
      if (missed === 'longestWait')
        return (
          'The breaker closed in time only because a probe happened to be due. After another outage, it can take the ' +
          '800 ms timeout of a probe plus {openWait}.'
        )
      return (
        'The breaker kept rejecting calls after the backend had recovered. It waits {openWait} before it probes ' +
        'again, and closes only once its probes have succeeded.'
      )
    },
    hint:
      'Probing less often wastes fewer calls but detects recovery later. Opening the breaker sooner saves ' +
      'calls without that cost.',
    solution: { failuresToOpen: 2, openWait: 3500 },
    explanation:
      'A low threshold stops the waste early. The recovery timeout is then as long as the 5 s allow, so few ' +
      'probes are wasted.',
    further: otherOutages,
  },
  {
    key: 'client-errors',
    title: 'Never trip on 4xx',
    text:
      'An HTTP status of 4xx means that the request was invalid, and 5xx that the server failed. Here, half ' +
      'of all requests get a 4xx. The backend is healthy until it goes down at 40 s. Open the breaker only for that outage.',
    background: '**Count 4xx** decides whether those responses count as failures.',
    fixed: { arrivalRate: 20, clientErrors: 0.5, serverErrors: 0.02 },
    acts: [
      { at: 40_000, do: 'kill' },
      { at: 46_000, set: { backend: 'up' } },
    ],
    until: 60_000,
    goals: [
      { probe: 'falseOpens', atMost: 0 },
      { probe: 'opens', atLeast: 1 },
    ],
    controls: ['failuresToOpen', 'countsClientErrors', 'countsServerErrors', 'countsConnectionErrors'],
    screen: { chart: 'outcomes' },
    explain(missed, { countsClientErrors }) {
      if (missed === 'opens')
        return (
          'The breaker stayed closed during the outage, because the errors that it counts never reached ' +
          '{failuresToOpen}.'
        )
      if (countsClientErrors)
        return (
          'The breaker counts 4xx responses as failures, so invalid requests opened it while the backend was ' +
          'healthy.'
        )
      return (
        'Even a healthy backend fails occasionally. With a threshold of {failuresToOpen}, that was enough to open ' +
        'the breaker.'
      )
    },
    hint: 'A 4xx response shows that the backend is working. Check which errors count as failures.',
    solution: { countsClientErrors: false, failuresToOpen: 7 },
    explanation:
      'A 4xx proves that the backend responds, so it is not counted. A higher threshold tolerates chance ' + 'errors.',
    further: otherOutages,
  },
  {
    key: 'storm',
    title: 'Limit failed probes',
    text:
      'The backend is down for 90 s. Reopen the breaker at most 7 times, and still close it within 15 s of the ' +
      'backend’s recovery, whenever that comes. Each failed probe multiplies the recovery timeout by the backoff multiplier.',
    background: 'The timeout stops growing at the **max recovery timeout**.',
    fixed: { arrivalRate: 20, connectionErrors: 0 },
    acts: [
      { at: 10_000, do: 'kill' },
      { at: 100_000, set: { backend: 'up' } },
    ],
    until: 140_000,
    goals: [
      { probe: 'reopens', atMost: 7 },
      { probe: 'timeToRecover', atMost: 15_000 },
      { probe: 'longestWait', atMost: 15_000 },
    ],
    controls: ['openWait', 'openWaitGrowth', 'openWaitLongest'],
    screen: { chart: 'outcomes' },
    explain(missed, { openWaitGrowth }) {
      if (missed === 'reopens' && openWaitGrowth === 1)
        return 'The breaker probed every {openWait} throughout the outage, and each failed probe reopened it.'
      if (missed === 'reopens')
        return (
          'The recovery timeout starts at {openWait} and is limited to {openWaitLongest}. It stayed short enough ' +
          'for {reopens} probes to fail.'
        )
      if (missed === 'longestWait')
        return (
          'The breaker closed in time only because a probe happened to be due. Its recovery timeout reached ' +
          '{longestWait}, so it can overlook a recovery for that long.'
        )
      return (
        'The backend recovered while the breaker was waiting out a long recovery timeout, so no probe noticed in ' +
        'time.'
      )
    },
    hint: 'Use exponential backoff for the recovery timeout, and set a maximum.',
    solution: { openWaitGrowth: 2, openWaitLongest: 14_000 },
    explanation: 'Doubling makes probes rare in a long outage, and the maximum bounds how late a recovery is noticed.',
    further: [
      {
        title: 'After an outage of 2 s, it closes within 8 s',
        acts: [
          { at: 5000, do: 'kill' },
          { at: 7000, set: { backend: 'up' } },
        ],
        until: 25_000,
        goals: [{ probe: 'timeToRecover', atMost: 8000 }],
        misses: [
          {
            text: 'Few probes fail, but the breaker now stays open long after a brief outage. Start with a short wait.',
          },
        ],
      },
    ],
  },
])
