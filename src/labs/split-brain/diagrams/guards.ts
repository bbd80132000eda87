import { type Millis, nodeLetter } from '../../../base/units.ts'
import { countGuard, type Guard, type Guards, nearestGuards, timerGuard } from '../../../contract/guard.ts'
import { isLeader, majority, quorumValue, type RaftConfig, type RaftNode } from '../../../engines/raft/node.ts'
import { nextTickAt } from '../../../engines/raft/raft.ts'
import { monotonicTime } from '../../../kits/clocks.ts'
import { remainingStall } from '../model/stalls.ts'
import type { ClusterWorld } from '../model/world.ts'

/** When a node campaigns at the earliest. A periodic check that finds a recent contact only starts another timeout. */
function campaignsAt(node: RaftNode, config: RaftConfig): Millis {
  const tick = nextTickAt(node, config)
  return config.periodicChecks && tick < node.timerResetAt + config.electionTimeout
    ? tick + config.electionTimeout
    : tick
}

/** From a leader's last contact with a majority until the first quorum check that would fail without another. */
function quorumPeriod(node: RaftNode, { electionTimeout }: RaftConfig): readonly [Millis, Millis] {
  const quorum = majority(node.votes.length)
  const checks = quorumValue(node.recentActive, quorum) === 0 ? 1 : 2
  return [Math.max(node.electedAt, quorumValue(node.lastAckAt, quorum)), node.timerResetAt + checks * electionTimeout]
}

function nodeGuards(world: ClusterWorld, node: RaftNode, now: Millis): Guards {
  const { config, replicas } = world
  const { id, role } = node
  if (role === 'down') return {}
  const named = (guard: Guard): Guard => ({ ...guard, text: `${nodeLetter(id)}: ${guard.text}`, from: role })
  const stall = remainingStall(world, id, now) > 0 ? `${nodeLetter(id)} is stalled` : undefined
  const timer = (start: Millis, due: Millis): Guard =>
    named(timerGuard(start, due, monotonicTime(replicas.clocks, id, now), stall))
  if (isLeader(node)) return config.checkQuorum ? { stepsDown: timer(...quorumPeriod(node, config)) } : {}
  const granted = node.votes.filter((vote) => vote === 1).length
  const votes = named({
    ...countGuard(granted, config.electionQuorum, 'on next vote'),
    text: `${granted} of ${config.electionQuorum} votes`,
  })
  if (role === 'asking') return { stands: votes }
  const timeout = timer(node.timerResetAt, campaignsAt(node, config))
  if (role === 'candidate') return { wins: votes, [config.preVote ? 'splits' : 'timesOut']: timeout }
  return { [config.preVote ? 'asks' : 'timesOut']: timeout }
}

/** The election timeouts, votes and quorum checks of the nodes that are nearest to another role. */
export const roleGuards = (world: ClusterWorld, now: Millis): Guards =>
  nearestGuards(world.nodes.map((node) => nodeGuards(world, node, now)))
