import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { pauseAction } from '../presets.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    'second-try': [
      {
        title: 'After a pause of 30 s, 98% succeed in the fourth minute',
        acts: [pauseAction(3000, 30_000)],
        until: 240_000,
        goals: [{ probe: 'lately', atLeast: 0.98 }],
        miss:
          'These settings survive a short pause, but after a longer one, the retries keep the service overloaded. ' +
          'A delay only postpones retries. Something must limit their number.',
      },
    ],
  },
}
