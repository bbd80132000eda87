import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'lockTtl',
    when: ({ lockTtl, recomputeTime }) => lockTtl > 0 && lockTtl < recomputeTime,
    text: 'Recomputing takes {recomputeTime}. The lock expires sooner, so another reader starts a duplicate query.',
    failure: { probe: 'duplicates', atLeast: 1 },
    until: 15_000,
    message: 'The lock expired early, and a duplicate query started.',
    example: { clients: 1000, scope: 'shared', lockTtl: 500, recomputeTime: 1000 },
    fix: { lockTtl: 30_000 },
  },
]
