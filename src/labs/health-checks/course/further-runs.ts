import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { requirements } from './diagram-requirements.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    detect: [
      {
        title: 'A crashed replica is back in rotation within 1 min',
        fixed: { arrivalRate: 1, probeLoss: 0 },
        acts: [{ at: 5000, do: 'kill', with: { replica: 1 } }],
        until: 65_000,
        goals: [{ probe: 'orders', atLeast: 3 }],
        miss: 'Hung replicas are removed in time, but a replica that crashed a minute ago still gets no traffic.',
      },
    ],
    'keep-serving': [
      {
        title: 'A single lost probe removes no replica',
        fixed: { arrivalRate: 1 },
        acts: [10_000, 41_500, 73_000, 104_500, 136_000].flatMap((at) => [
          { at, set: { probeLoss: 1 } },
          { at: at + 450, set: { probeLoss: 0 } },
        ]),
        until: 150_000,
        goals: [{ probe: 'falseRemovals', atMost: 0 }],
        miss: 'The hung replica is removed in time, but now one lost probe removes a healthy replica too.',
      },
    ],
    gray: [
      {
        title: 'Rare timeouts eject no healthy replica',
        fixed: { patience: 200 },
        acts: [],
        until: 60_000,
        goals: [{ probe: 'ejections', atMost: 0 }],
        miss:
          'Faulty replicas are ejected, but so are healthy ones: an occasional timeout reached the threshold of ' +
          '{outlierErrors}.',
      },
      {
        title: 'After a fault of 10 s, the replica is back within 2 min',
        acts: [
          { at: 5000, do: 'gray', with: { replica: 1 } },
          { at: 15_000, do: 'heal' },
        ],
        until: 135_000,
        goals: [{ probe: 'orders', atLeast: 3 }],
        miss: 'The replica recovered two minutes ago and still gets no traffic. Its first ejection lasts {outlierEjection}.',
      },
      {
        title: 'A hung process is restarted within 1 min',
        fixed: { arrivalRate: 1 },
        acts: [{ at: 5000, do: 'hang', with: { replica: 1 } }],
        until: 65_000,
        goals: [{ probe: 'restarts', atLeast: 1 }],
        miss: 'A process hung and was not restarted. Ejection only diverts its traffic, so it needs a liveness probe too.',
      },
    ],
  },
  designs: {
    last: [
      ...requirements,
      {
        title: 'If every probe is lost, at most 5% of requests fail',
        acts: [{ at: 5000, set: { probeLoss: 1 } }],
        until: 30_000,
        goals: [{ probe: 'needlessShare', atMost: 0.05 }],
        miss: 'The replicas were healthy and only their probes timed out, but your design emptied the rotation.',
      },
    ],
  },
}
