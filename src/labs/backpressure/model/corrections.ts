import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  flowchartCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import { designOf } from '../../../contract/design/design-slot.ts'
import { isCode } from '../../../contract/param.ts'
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
  {
    semantics: 8,
    description: 'In an informal diagram, pausing a producer no longer rejects the items that it has already sent.',
    affects: (run) => run.hasDesign && run.ever((values) => !isCode(designOf(values))),
  },
]
