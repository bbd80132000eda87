import type { Invariant } from '../../../contract/lab.ts'
import { hasElectionOverlap, hasSafeQuorums } from '../../../engines/raft/quorums.ts'
import { replicaInvariants } from '../../../kits/replicas/observability.ts'
import type { params } from '../params.ts'
import type { ClusterWorld } from './world.ts'

const unchecked = 'The quorums were too small to guarantee this at some point in the run.'

/** Raft's safety properties, plus invariants for reads and fencing. */
export const invariants: readonly Invariant<typeof params, ClusterWorld>[] = [
  {
    key: 'leader',
    label: 'At most one leader per term',
    holds: ({ safety, minQuorums }) => (hasElectionOverlap(minQuorums) ? safety.duplicateLeaders === 0 : undefined),
    unchecked,
  },
  {
    key: 'logs',
    label: 'Logs that share an entry share all earlier entries',
    holds: ({ safety, minQuorums }) => (hasElectionOverlap(minQuorums) ? safety.mismatches === 0 : undefined),
    unchecked,
  },
  {
    key: 'kept',
    label: 'Committed writes are never lost or in conflict',
    holds: ({ ledger, minQuorums }) =>
      hasSafeQuorums(minQuorums) ? ledger.population.lost + ledger.contradicted === 0 : undefined,
    unchecked,
  },
  {
    key: 'reads',
    label: 'ReadIndex reads are never stale',
    holds: ({ counts, minQuorums }) => (hasSafeQuorums(minQuorums) ? counts.staleConfirmed === 0 : undefined),
    unchecked,
  },
  { key: 'terms', label: 'Terms never decrease', holds: ({ safety }) => safety.termRegressions === 0 },
  { key: 'votes', label: 'Each node votes at most once per term', holds: ({ safety }) => safety.doubleVotes === 0 },
  {
    key: 'fencing',
    label: 'Terms accepted by the storage never decrease',
    holds: ({ ledger }, { fencing }) => (fencing ? ledger.unfenced === 0 : undefined),
    unchecked: 'Fencing is off.',
  },
  ...replicaInvariants,
]
