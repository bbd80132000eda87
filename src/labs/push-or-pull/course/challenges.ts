import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params.ts'
import { addWorkerAt, noWorkerFailures, removeWorkerAt, stopControllerAt } from '../presets.ts'

/** Tuning challenges. Each is evaluated over several random seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'words',
    title: 'Stay in sync with few messages',
    text:
      'Each of 500 agents loses a worker every 100 s, and the desired state changes four times a minute. Keep ' +
      'at most 2.5% of agents out of sync on average, using at most 40 messages per second.',
    fixed: { agents: 500, lifetime: 100_000, loss: 0.05, changes: 0 },
    acts: [addWorkerAt(5000), addWorkerAt(20_000), removeWorkerAt(35_000), addWorkerAt(50_000)],
    until: 60_000,
    goals: [
      { probe: 'wrongShare', atMost: 0.025 },
      { probe: 'messageRate', atMost: 40 },
    ],
    controls: ['way', 'pullEvery', 'resyncEvery'],
    screen: { chart: 'drift', pictureHeight: 190 },
    explain(missed, { way, resyncEvery }) {
      if (way === 'push' || way === 'ack')
        return (
          'The controller pushes only when the desired state changes, so an agent that loses a worker stays out of ' +
          'sync until the next change.'
        )
      if (missed === 'wrongShare' && way === 'pull')
        return 'An agent notices a change or a lost worker only when it polls, every {pullEvery}.'
      if (way === 'pull') return 'All 500 agents poll every {pullEvery}, even when nothing has changed.'
      if (resyncEvery === 0)
        return (
          'A watch reports only changes of the desired state. ' +
          'Without a resync, a lost worker is not replaced until the next one.'
        )
      if (missed === 'wrongShare')
        return (
          'A watch delivers changes at once, but a lost worker waits for the next resync, ' +
          'which comes every {resyncEvery}.'
        )
      return undefined
    },
    hint: 'Reconciling against a local cache needs no messages. Which strategy has a cache?',
    solution: { way: 'watch', resyncEvery: 2000 },
    explanation:
      'The watch sends messages only for changes. Each agent repairs drift from its own cache, so frequent ' +
      'resyncs cost no messages.',
  },
  {
    key: 'outage',
    title: 'Avoid a reconnect storm',
    text:
      'A thousand agents use watch. The controller is down from 5 s to 10 s, and the desired state changes at ' +
      '7 s. Stay within 250 requests in any second, and converge within 13 s of the change.',
    background: 'A disconnected agent tries again after 0.5 s plus a random delay of up to the **reconnect jitter**.',
    fixed: { ...noWorkerFailures, agents: 1000, way: 'watch', loss: 0, changes: 0, latency: 50 },
    acts: [stopControllerAt(5000), addWorkerAt(7000)],
    until: 25_000,
    goals: [
      { probe: 'peak', atMost: 250 },
      { probe: 'reached', atMost: 13_000 },
    ],
    controls: ['spread'],
    screen: { chart: 'requests', series: ['askedWatch'], pictureHeight: 190 },
    explain(missed) {
      if (missed === 'peak')
        return (
          'All 1,000 agents lost their watch together, ' +
          'and a jitter of {spread} does not spread their reconnects widely enough.'
        )
      return (
        'An agent learns of the change only after it reconnects, ' +
        'and with a jitter of {spread} the last ones waited too long.'
      )
    },
    hint: 'The request rate is about the number of agents divided by the mean reconnect delay.',
    solution: { spread: 8500 },
    explanation:
      'Jitter spreads the reconnects enough for the controller’s limit. More of it would keep the last agents ' +
      'out of date for too long.',
  },
])
