import type { Correction } from '../../../contract/correction.ts'
import type { params } from '../params.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'With the Sentinel profiles, failover now starts within 1 s of down-after-milliseconds.',
    affects: (run) =>
      run.ever(
        ({ electionTimeout, maxElectionJitter }) => maxElectionJitter > 0 && maxElectionJitter < electionTimeout,
      ),
  },
  {
    semantics: 4,
    description:
      'An election that deposes a healthy leader after the network heals now counts as unnecessary, not as a failover.',
    affects: (run) => run.performs('heal'),
  },
]
