import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'
import { burst } from '../design/index.ts'

const everySecond = (count: number) => Array.from({ length: 60 }, (_, index) => burst(1000 * (index + 1), count))

export const further: FurtherDesignChecks = {
  quiet: [
    {
      title: 'Under a constant flood, allow 115 to 152 requests in a minute',
      acts: everySecond(10),
      until: 61_000,
      goals: [{ probe: 'admitted', atLeast: 115, atMost: 152 }],
      misses: [
        {
          text: 'The bursts are handled, but a user who never pauses got {admitted} requests through instead of two per second.',
        },
      ],
    },
    {
      title: 'Reject nothing at a steady two requests per second',
      acts: everySecond(2),
      until: 61_000,
      goals: [{ probe: 'refused', atMost: 0 }],
      misses: [
        {
          text: 'This user stayed within the limit but was rejected. Quota must return gradually, also while it is in use.',
        },
      ],
    },
  ],
}
