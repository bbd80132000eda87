import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  flowchartCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Adaptive concurrency limits now count a downstream rejection as a drop.',
    affects: (run) => run.ever(({ limiter }) => limiter !== 'none' && limiter !== 'fixed'),
  },
  {
    semantics: 3,
    description: 'Outstanding credit is now cleared when flow control is reconfigured.',
    affects: (run) =>
      run.ever(({ reaction }) => reaction === 'credit') &&
      run.changes('reaction', 'prefetch', 'refill', 'producers', 'disobedient'),
  },
  dependentLimitCorrection(3),
  flowchartCorrection(4),
  codeCorrection(5, ['capacity', 'bounded', 'high', 'low']),
  readingCorrection(6),
  proseCorrection(7),
]
