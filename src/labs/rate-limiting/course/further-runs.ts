import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { burst } from '../design/index.ts'

const everySecond = (count: number) => Array.from({ length: 60 }, (_, index) => burst(1000 * (index + 1), count))

export const furtherRuns: FurtherRuns = {
  challenges: {
    noisy: [
      {
        title: 'If user 1 floods without pause, the others lose at most 1%',
        fixed: { pattern: 'steady', patternRate: 150 },
        acts: [],
        until: 20_000,
        goals: [{ probe: 'othersRefused', atMost: 0.01 }],
        miss:
          'Short floods are contained, but in a long one, user 1 takes so much of the global limit that other users are' +
          ' rejected.',
      },
    ],
  },
  designs: {
    quiet: [
      {
        title: 'Under a constant flood, allow 115 to 152 requests in a minute',
        acts: everySecond(10),
        until: 61_000,
        goals: [{ probe: 'admitted', atLeast: 115, atMost: 152 }],
        miss: 'The bursts are handled, but a user who never pauses got {admitted} requests through instead of two per second.',
      },
      {
        title: 'Reject nothing at a steady two requests per second',
        acts: everySecond(2),
        until: 61_000,
        goals: [{ probe: 'refused', atMost: 0 }],
        miss: 'This user stayed within the limit but was rejected. Quota must return gradually, also while it is in use.',
      },
    ],
  },
}
