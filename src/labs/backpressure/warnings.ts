import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'high',
    when: ({ high, rule, system }) => system === 'queue' && rule === 'watermarks' && high >= 1,
    text: 'A high watermark of 100% leaves no headroom for items that arrive while the signal is in transit.',
    acts: [{ at: 3000, do: 'slow' }],
    failure: { probe: 'lost', atLeast: 1 },
    until: 30_000,
    message: 'The queue overflowed before the producers slowed down.',
    example: { high: 1 },
    fix: { high: 0.5, low: 0.3 },
  },
]
