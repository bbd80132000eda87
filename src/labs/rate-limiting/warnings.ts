import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'capacity',
    when: ({ capacity, code, cost, focus }) => focus === 'tokenBucket' && code !== 'document' && cost > capacity,
    text: 'A call costs {cost} tokens and the bucket holds {capacity}. No call can pass.',
    failure: { probe: 'refusedShare', atLeast: 1, for: 10_000 },
    until: 20_000,
    message: 'Every call is rejected even though the bucket is full.',
    example: { focus: 'tokenBucket', cost: 5, capacity: 4 },
    fix: { capacity: 20 },
  },
]
