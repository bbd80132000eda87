import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about unsafe combinations of settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'resyncEvery',
    when: ({ lifetime, resyncEvery, way }) => way === 'watch' && resyncEvery === 0 && lifetime > 0,
    text: 'A watch only reports changes to the desired state. Without a resync, a dead worker goes unnoticed.',
    failure: { probe: 'wrongShare', atLeast: 0.1, for: 10_000 },
    until: 120_000,
    message: 'Workers have died, and nothing replaces them.',
    example: { way: 'watch', resyncEvery: 0 },
    fix: { resyncEvery: 2000 },
  },
]
