import type { FurtherRun, FurtherRuns } from '../../../course/model/further-run.ts'
import { requirements } from './diagram-requirements.ts'

const basics = (...keys: readonly string[]) => requirements.filter(({ key }) => keys.includes(key))

const otherOutages: readonly FurtherRun[] = [
  {
    title: 'It opens within 5 s if every response is a 5xx',
    fixed: { clientErrors: 0 },
    acts: [{ at: 5000, set: { serverErrors: 1 } }],
    until: 10_000,
    goals: [{ probe: 'opens', atLeast: 1 }],
    miss: 'The breaker handles this incident, but it stayed closed while every call got a 5xx.',
  },
  {
    title: 'It opens within 5 s if every connection fails',
    fixed: { downKind: 'refusing' },
    acts: [{ at: 5000, do: 'kill' }],
    until: 10_000,
    goals: [{ probe: 'opens', atLeast: 1 }],
    miss: 'The breaker handles this incident, but it stayed closed while every connection failed.',
  },
]

export const furtherRuns: FurtherRuns = {
  challenges: {
    outage: otherOutages,
    'client-errors': otherOutages,
    storm: [
      {
        title: 'After an outage of 2 s, it closes within 8 s',
        acts: [
          { at: 5000, do: 'kill' },
          { at: 7000, set: { backend: 'up' } },
        ],
        until: 25_000,
        goals: [{ probe: 'timeToRecover', atMost: 8000 }],
        miss: 'Few probes fail, but the breaker now stays open long after a brief outage. Start with a short wait.',
      },
    ],
  },
  designs: {
    forgive: basics('stop', 'healthy', 'return'),
    backoff: basics('healthy', 'isolated'),
  },
}
