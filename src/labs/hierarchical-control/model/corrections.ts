import type { Correction } from '../../../contract/correction.ts'
import type { params } from '../params.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 2,
    description: 'A change of the lease expiry fallback now also applies to cells whose lease has already expired.',
    affects: (run) => run.changes('alone'),
  },
]
