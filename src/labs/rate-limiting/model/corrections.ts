import {
  type Correction,
  codeCorrection,
  flowchartCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'
import { statsResetParams } from './config.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Changing a limit during a run no longer applies it retroactively.',
    affects: (run) => run.changes(...statsResetParams, 'addresses', 'code') || run.performs('forget'),
  },
  {
    semantics: 3,
    description: 'The released count now includes requests that were queued before a settings change or reset.',
    affects: (run) => run.changes(...statsResetParams, 'addresses') || run.performs('forget', 'setTokens'),
  },
  flowchartCorrection(4),
  {
    semantics: 5,
    description: 'A token bucket with waiting no longer adopts a rolled-back clock when it rejects a request.',
    affects: (run) => run.performs('setBack') && run.ever(({ longestWait }) => longestWait > 0),
  },
  {
    semantics: 6,
    description: 'In a design, “429s” is no longer read as a duration.',
    affects: (run) => run.hasDesign,
  },
  codeCorrection(7, ['capacity', 'refill']),
  readingCorrection(8),
  proseCorrection(9),
]
