import { type Correction, codeCorrection, proseCorrection, readingCorrection } from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Lease expiry, revocation and leader failover now follow etcd.',
    affects: (run) => run.ever(({ service }) => service === 'lease'),
  },
  {
    semantics: 4,
    description: 'In a design, a transition on acquire now grants the lock.',
    affects: (run) => run.hasDesign,
  },
  {
    semantics: 5,
    description: 'In a design, a label such as “acquire(owner, 30s)” now grants a lease of that length.',
    affects: (run) => run.hasDesign,
  },
  codeCorrection(6, ['ttl']),
  readingCorrection(7),
  proseCorrection(8),
]
