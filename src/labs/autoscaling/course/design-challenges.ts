import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'
import { scalesAgain } from './diagram-requirements.ts'

export const further: FurtherDesignChecks = {
  noise: [scalesAgain],
  spike: [
    {
      title: 'If the load only doubles, use at most 1 instance-hour in 10 minutes',
      acts: [{ at: 60_000, set: { rate: 600 } }],
      until: 600_000,
      goals: [{ probe: 'instanceHours', atMost: 1 }],
      misses: [
        {
          text:
            'Three instances can serve the doubled load, but your design ran more than six on average. Let the load ' +
            'decide how many to add.',
        },
      ],
    },
    {
      title: 'Never reverse direction under a steady load',
      acts: [],
      until: 600_000,
      goals: [{ probe: 'flaps', atMost: 0 }],
      misses: [{ text: 'The load never changed, but your design both added and removed instances.' }],
    },
    scalesAgain,
  ],
}
