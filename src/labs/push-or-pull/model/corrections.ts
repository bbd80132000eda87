import type { Correction } from '../../../contract/correction.ts'
import type { params } from '../params.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 2,
    description: 'A lost watch event is now retransmitted, as in TCP, instead of breaking the stream.',
    affects: (run) => run.ever(({ loss }) => loss > 0),
  },
]
