import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'
import { requirements } from './diagram-requirements.ts'

export const further: FurtherDesignChecks = {
  last: [
    ...requirements,
    {
      title: 'If every probe is lost, at most 5% of requests fail',
      acts: [{ at: 5000, set: { probeLoss: 1 } }],
      until: 30_000,
      goals: [{ probe: 'needlessShare', atMost: 0.05 }],
      misses: [
        {
          text: 'The pods were healthy and only their probes timed out, but your design emptied the rotation.',
        },
      ],
    },
  ],
}
