import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'reportEvery',
    when: ({ crowd, moveEvery, reportEvery, way }) =>
      way === 'handed' && crowd > 1 && moveEvery > 0 && reportEvery >= moveEvery,
    text:
      'The hotspot moves every {moveEvery}, at least as often as cells report, ' +
      'so the allocation is always out of date.',
    failure: { probe: 'served', atMost: 0.85, for: 30_000 },
    until: 90_000,
    message: 'The allocation lags behind the hotspot, and requests are rejected.',
    example: { reportEvery: 10_000 },
    fix: { reportEvery: 250 },
  },
]
