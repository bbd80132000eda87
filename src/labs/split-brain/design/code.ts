import { nodeLetter } from '../../../base/units.ts'
import { returns } from '../../../contract/design/code-slot.ts'
import { Project } from '../../../design/code/project.ts'
import { termAt } from '../../../engines/raft/log.ts'
import { NO_NODE, type RaftMessage, type RaftNode } from '../../../engines/raft/node.ts'
import type { ClusterContext, ClusterWorld } from '../model/world.ts'
import type { ClusterParams } from '../params.ts'

export type VoteRequest = Extract<RaftMessage, { readonly kind: 'RequestVote' }>

/** Runs a user's `Coordinator`, with one instance per node. */
export const project = new Project<ClusterWorld, ClusterParams>({
  className: 'Coordinator',
  config: ({ nodes }) => ({ nodes }),
})

/** Asks whether a node votes for a candidate of its current term. */
export function decideVote(
  world: ClusterWorld,
  { id, log, votedFor }: RaftNode,
  request: VoteRequest,
  ctx: ClusterContext,
): boolean {
  const { from, lastLogIndex, lastLogTerm, term } = request
  const candidate = { id: nodeLetter(from), lastLogTerm, lastLogIndex }
  const voter = {
    id: nodeLetter(id),
    lastLogTerm: termAt(log, log.last),
    lastLogIndex: log.last,
    votedFor: votedFor === NO_NODE ? undefined : nodeLetter(votedFor),
  }
  return project.call(world, ctx, 'grantVote', [candidate, voter, term], returns.boolean, id) ?? false
}

/** Returns a leader's commit index. It asks about the last uncommitted entry of each node, newest first. */
export function decideCommit(world: ClusterWorld, leader: RaftNode, ctx: ClusterContext): number {
  const { commitIndex, id, log, matchIndex, term } = leader
  const pending = [...matchIndex].filter((index) => index > commitIndex && index <= log.last).sort((a, b) => b - a)
  for (const index of new Set(pending)) {
    const entry = { index, term: termAt(log, index), replicas: pending.lastIndexOf(index) + 1 }
    const commits = project.call(world, ctx, 'isCommitted', [entry, term], returns.boolean, id)
    if (commits !== undefined && entry.term === term) {
      const known = world.observedQuorum ?? ctx.params.copiesNeeded
      world.observedQuorum = commits ? Math.min(known, entry.replicas) : Math.max(known, entry.replicas + 1)
    }
    if (commits) return index
  }
  return commitIndex
}
