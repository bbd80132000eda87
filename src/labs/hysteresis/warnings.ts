import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'band',
    when: ({ averaged, band, hold, inARow, noise }) => band < noise / 2 && inARow === 1 && hold === 0 && averaged === 1,
    text: 'The gap between the thresholds is smaller than the noise of {noise}. Near them, noise alone flips the switch.',
    acts: [{ at: 1000, set: { level: 0.8 } }],
    failure: { probe: 'changes', atLeast: 10 },
    until: 60_000,
    message: 'The switch has changed state ten times at constant utilization.',
    example: { band: 0.01 },
    fix: { band: 0.2 },
  },
]
