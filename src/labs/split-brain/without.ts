import { defineWithout } from '../../contract/without.ts'
import { hasSafeQuorums } from '../../engines/raft/quorums.ts'
import type { ClusterWorld } from './model/world.ts'
import type { params } from './params.ts'

/** The same writes when one node is enough to elect a leader and to commit. */
export const without = defineWithout<typeof params, ClusterWorld>({
  name: 'majority quorums',
  set: { votesNeeded: 1, copiesNeeded: 1, checkQuorum: false },
  isOff: (values) => !hasSafeQuorums(values),
  hint: 'Partition the network, and then heal it.',
  gains: {
    lost: {
      label: 'Lost writes',
      text: '{n} committed {write was|writes were} lost',
      read: ({ ledger }) => ledger.population.lost,
    },
    conflicts: {
      label: 'Conflicting commits',
      text: '{n} {commit|commits} conflicted',
      read: ({ ledger }) => ledger.contradicted,
    },
  },
  prices: {
    succeeded: {
      label: 'Writes not committed',
      text: '{n} {write was|writes were} committed',
      read: ({ writes }) => writes.asked - writes.decided,
      isShortfall: true,
      margin: 4,
      isNoisy: true,
    },
  },
})
