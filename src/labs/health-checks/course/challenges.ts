import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

export const challenges = defineChallenges<typeof params>([
  {
    key: 'detect',
    title: 'Remove hung pods within 10 s with no false positives',
    text:
      'Three processes hang over five minutes, and 2% of probes are lost. Take each one out of rotation within ' +
      '10 s without removing or restarting a healthy pod.',
    fixed: { probeLoss: 0.02, replicas: 3, rotationBy: 'readiness', startTime: 6000, checkErrors: 0 },
    acts: [
      { at: 60_000, do: 'hang', with: { replica: 4 } },
      { at: 140_000, do: 'hang', with: { replica: 2 } },
      { at: 220_000, do: 'hang', with: { replica: 6 } },
    ],
    until: 300_000,
    goals: [
      { probe: 'detection', atMost: 10_000 },
      { probe: 'falseRemovals', atMost: 0 },
      { probe: 'falseRestarts', atMost: 0 },
    ],
    controls: ['readyPeriod', 'readyFall', 'readyTimeout'],
    screen: { chart: 'rotation' },
    explain(missed) {
      if (missed === 'detection')
        return (
          'A hung pod keeps its traffic until its failed probes reach {readyFall}. They are {readyPeriod} ' +
          'apart, and each waits {readyTimeout} for a response.'
        )
      if (missed === 'falseRemovals')
        return (
          'A lost or late probe counts as a failure. ' +
          'With a threshold of {readyFall}, that was enough to remove a healthy pod.'
        )
      return 'Several liveness probes in a row were lost, so a healthy pod was restarted.'
    },
    hint:
      'Worst-case detection time is about period × failure threshold + timeout. Four consecutive losses are ' +
      'rare, so shorten the period instead of lowering the threshold.',
    solution: { readyPeriod: 2000, readyFall: 4 },
    explanation:
      'Four lost probes in a row are very rare, and at a period of 2 s they still take less than 10 s. The cost ' +
      'is more probe traffic.',
    further: [
      {
        title: 'A crashed pod is back in rotation within 1 min',
        fixed: { arrivalRate: 1, probeLoss: 0 },
        acts: [{ at: 5000, do: 'kill', with: { replica: 1 } }],
        until: 65_000,
        goals: [{ probe: 'orders', atLeast: 3 }],
        misses: [
          {
            text: 'Hung pods are removed in time, but a pod that crashed a minute ago still gets no traffic.',
          },
        ],
      },
    ],
  },
  {
    key: 'keep-serving',
    title: 'Keep serving without the shared database',
    text:
      'The shared database is down for a minute, but the cache can serve 60% of requests. Limit avoidable ' +
      'failures to 1% of requests, and still remove a hung pod within 30 s.',
    background:
      'If the share of available pods falls below the **panic threshold**, the load balancer sends traffic ' +
      'to all of them.',
    fixed: { replicas: 3, arrivalRate: 40, cacheHits: 0.6, cache: 'up' },
    acts: [
      { at: 20_000, do: 'dbDown' },
      { at: 80_000, do: 'heal' },
      { at: 110_000, do: 'hang', with: { replica: 4 } },
    ],
    until: 160_000,
    goals: [
      { probe: 'needlessShare', atMost: 0.01 },
      { probe: 'detection', atMost: 30_000 },
    ],
    controls: ['readyReads', 'panicThreshold', 'readyPeriod', 'readyFall'],
    screen: { chart: 'requests' },
    explain(missed, { readyReads, panicThreshold }, { removals = 0 }) {
      if (readyReads === 'none')
        return 'Without a readiness probe, the hung pod keeps its traffic until it is restarted.'
      if (missed === 'needlessShare' && readyReads !== 'own' && panicThreshold === 0 && removals > 3)
        return (
          'Readiness includes the shared database, so its outage took the pods out of rotation together. Even ' +
          'requests that the cache could serve were rejected.'
        )
      if (missed === 'needlessShare' && panicThreshold > 2 / 3)
        return (
          'One hung pod of three is enough to cross a panic threshold of {panicThreshold}, so the load balancer ' +
          'ignores readiness and keeps sending it requests.'
        )
      if (missed === 'needlessShare' && readyReads !== 'own' && panicThreshold < 0.34)
        return (
          'Requests failed although a pod could have served them. Readiness includes the shared database, ' +
          'and a hung pod keeps its traffic for {readyFall} probes, {readyPeriod} apart.'
        )
      return (
        'The hung pod kept receiving requests for too long. Its probes are {readyPeriod} apart, and its ' +
        'failures must reach {readyFall}.'
      )
    },
    hint:
      'A database outage affects all pods equally. ' +
      'Either exclude the database from readiness, or set a panic threshold.',
    solution: { panicThreshold: 0.5, readyPeriod: 2000, readyFall: 2 },
    explanation:
      'When most pods fail together, the load balancer ignores readiness, so cached requests still succeed. ' +
      'A single hung pod causes no panic and is removed.',
    further: [
      {
        title: 'A single lost probe removes no pod',
        fixed: { arrivalRate: 1 },
        acts: [10_000, 41_500, 73_000, 104_500, 136_000].flatMap((at) => [
          { at, set: { probeLoss: 1 } },
          { at: at + 450, set: { probeLoss: 0 } },
        ]),
        until: 150_000,
        goals: [{ probe: 'falseRemovals', atMost: 0 }],
        misses: [
          {
            text: 'The hung pod is removed in time, but now one lost probe removes a healthy pod too.',
          },
        ],
      },
    ],
  },
  {
    key: 'gray',
    title: 'Detect gray failures',
    text:
      'Two of the three Orders pods fail requests while all their checks pass. Keep the error rate at or ' +
      'below 2% over three minutes.',
    background:
      '**Outlier ejection** removes a pod for a while after several requests in a row fail. The **max ' +
      'ejection percentage** limits how many can be out at once.',
    fixed: { replicas: 3, arrivalRate: 40, checkErrors: 0, probeLoss: 0 },
    acts: [
      { at: 20_000, do: 'gray', with: { replica: 1 } },
      { at: 50_000, do: 'gray', with: { replica: 4 } },
    ],
    until: 180_000,
    goals: [{ probe: 'needlessShare', atMost: 0.02 }],
    controls: ['outliers', 'outlierErrors', 'outlierShare', 'outlierEjection'],
    screen: { chart: 'requests' },
    explain(_missed, { outliers, outlierShare }) {
      if (!outliers)
        return 'The faulty pods pass every probe, and nothing watches real requests, so they stay in rotation.'
      if (outlierShare < 2 / 3)
        return 'Two of three pods are faulty, but only {outlierShare} of them may be ejected at once.'
      return (
        'The faulty pods were in rotation for too long. An ejection needs {outlierErrors} errors in a row, ' +
        'and the first one lasts {outlierEjection}.'
      )
    },
    hint: 'Only real traffic reveals the fault. Enable outlier ejection, and check the maximum ejection percentage.',
    solution: { outliers: true, outlierShare: 0.7 },
    explanation:
      'Outlier ejection judges real responses, so it sees what the probes miss. Its limit lets both faulty ' +
      'pods go, but never the last one.',
    further: [
      {
        title: 'Rare timeouts eject no healthy pod',
        fixed: { patience: 200 },
        acts: [],
        until: 60_000,
        goals: [{ probe: 'ejections', atMost: 0 }],
        misses: [
          {
            text:
              'Faulty pods are ejected, but so are healthy ones: an occasional timeout reached the threshold of ' +
              '{outlierErrors}.',
          },
        ],
      },
      {
        title: 'After a fault of 10 s, the pod is back within 2 min',
        acts: [
          { at: 5000, do: 'gray', with: { replica: 1 } },
          { at: 15_000, do: 'heal' },
        ],
        until: 135_000,
        goals: [{ probe: 'orders', atLeast: 3 }],
        misses: [
          {
            text: 'The pod recovered two minutes ago and still gets no traffic. Its first ejection lasts {outlierEjection}.',
          },
        ],
      },
      {
        title: 'A hung process is restarted within 1 min',
        fixed: { arrivalRate: 1 },
        acts: [{ at: 5000, do: 'hang', with: { replica: 1 } }],
        until: 65_000,
        goals: [{ probe: 'restarts', atLeast: 1 }],
        misses: [
          {
            text: 'A process hung and was not restarted. Ejection only diverts its traffic, so it needs a liveness probe too.',
          },
        ],
      },
    ],
  },
])
