import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { scalesAgain } from './diagram-requirements.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    noise: [
      {
        title: 'If the load falls to 200/s, at most 4 instances are left 30 min later',
        fixed: { startInstances: 6 },
        acts: [{ at: 300_000, set: { rate: 200 } }],
        until: 2_100_000,
        goals: [{ probe: 'desired', atMost: 4 }],
        miss: 'The autoscaler ignores the noise, but also a real fall in load: {desired} instances do the work of one.',
      },
      {
        title: 'If it rises to 1,800/s, at least 8 run 15 min later',
        fixed: { startInstances: 6 },
        acts: [{ at: 1_800_000, set: { rate: 1800 } }],
        until: 2_700_000,
        goals: [{ probe: 'desired', atLeast: 8 }],
        miss: 'The autoscaler ignores the noise, but follows a real rise in load too slowly, so requests fail.',
      },
    ],
    spike: [
      {
        title: 'Serve 80% of requests if the spike is twice as high',
        fixed: { peakFactor: 20 },
        acts: [],
        until: 420_000,
        goals: [{ probe: 'servedShare', atLeast: 0.8 }],
        miss: 'These settings fit one size of spike. A higher one needs 16 instances, which did not arrive in time.',
      },
    ],
  },
  designs: {
    noise: [scalesAgain],
    spike: [
      {
        title: 'If the load only doubles, use at most 1 instance-hour in 10 minutes',
        acts: [{ at: 60_000, set: { rate: 600 } }],
        until: 600_000,
        goals: [{ probe: 'instanceHours', atMost: 1 }],
        miss:
          'Three instances can serve the doubled load, but your design ran more than six on average. Let the load ' +
          'decide how many to add.',
      },
      {
        title: 'Never reverse direction under a steady load',
        acts: [],
        until: 600_000,
        goals: [{ probe: 'flaps', atMost: 0 }],
        miss: 'The load never changed, but your design both added and removed instances.',
      },
      scalesAgain,
    ],
  },
}
