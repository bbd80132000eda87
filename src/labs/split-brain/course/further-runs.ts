import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { partitionBetween } from '../presets.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    timeouts: [
      {
        title: 'A partition of the leader loses no committed write',
        fixed: { writeRate: 20 },
        acts: partitionBetween(3000, 9000),
        until: 15_000,
        goals: [{ probe: 'lost', atMost: 0 }],
        miss: 'Leaders are replaced quickly, but a partitioned leader committed writes that its successor does not have.',
      },
    ],
  },
}
