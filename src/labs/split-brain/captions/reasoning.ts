import { formatCount, formatDuration, formatNumber, nodeLetter } from '../../../base/units.ts'
import { type Cause, createExplainers, type Reasoning, type WhyContext } from '../../../contract/explanation.ts'
import type { Numbers } from '../../../contract/run-state.ts'
import { majority } from '../../../engines/raft/node.ts'
import { hasSafeQuorums, hasWriteOverlap, type Quorums } from '../../../engines/raft/quorums.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type ClusterEvent, type ClusterWorld, findLeaders } from '../model/world.ts'
import type { params } from '../params.ts'
import { countReachable, describeRecovery, listFaults, listStalls } from './faults.ts'
import { degraded, healthy, lossy, noQuorum, partitioned, rivals, saturated, stalled, unsafe } from './index.ts'

type ClusterWhyContext = WhyContext<typeof params, ClusterWorld, ClusterEvent>

const { defineEvent, explainCaption } = createExplainers<typeof params, ClusterWorld, ClusterEvent>()
const { decision, leaders, request, roles } = partRegistry.parts

/** A lasting status is explained by the faults and settings of the present. */
const explainStatus = ({ present }: ClusterWhyContext, rule: string): Reasoning<typeof params> => ({
  causes: listFaults(present),
  rule,
})

/** An event is explained by the faults of its time. */
const explainEvent = (context: ClusterWhyContext, rule?: string): Reasoning<typeof params> => ({
  causes: listFaults(context),
  rule,
  present: describeRecovery(context.world, context.present.world),
})

function describeQuorums(quorums: Quorums): string {
  const { copiesNeeded, nodes, votesNeeded } = quorums
  const election = `With an election quorum of ${votesNeeded} in ${nodes} nodes`
  return hasWriteOverlap(quorums)
    ? `${election}, two sides can each elect a leader.`
    : `${election} and a write quorum of ${copiesNeeded}, a new leader can lack a committed write.`
}

/** Offers the quorums as a cause, if they have ever been too small. */
function blameQuorums({ minQuorums }: ClusterWorld): Cause<typeof params> | undefined {
  const harmless = majority(minQuorums.nodes)
  const blames = [
    { setting: 'votesNeeded', harmless },
    { setting: 'copiesNeeded', harmless },
  ] as const
  return hasSafeQuorums(minQuorums) ? undefined : { blames, text: describeQuorums(minQuorums) }
}

const describeCommit = ({ present }: ClusterWhyContext): string =>
  `A write commits only if it reaches a leader that can store it on ${formatCount(present.params.copiesNeeded, 'nodes')}.`

const describeDeposal = ({ node, sender, term }: Numbers<'node' | 'sender' | 'term'>): string =>
  `${nodeLetter(node)} had to step down when a message from ${nodeLetter(sender)} ` +
  `carried the higher term ${formatNumber(term)}.`

export const explanations = [
  explainCaption(rivals, ({ copiesNeeded, rival }, context) => {
    const { world } = context.present
    const old = findLeaders(world)[1]!
    return {
      causes: [...listFaults(context.present), blameQuorums(world)],
      rule:
        `${rival} has seen no higher term, so it still acts as leader; ` +
        `${formatCount(countReachable(world, old, old.term), 'nodes')} can store its writes, and a commit needs ${copiesNeeded}.`,
    }
  }),
  explainCaption(noQuorum, ({ copiesNeeded, reached }, context) =>
    explainStatus(
      context,
      reached < copiesNeeded
        ? describeCommit(context)
        : 'No majority has responded to the leader’s last three heartbeats.',
    ),
  ),
  explainCaption(stalled, ({ electionTimeout, isSaturated, stalled: name }, { present }) => {
    const silence = `follower that gets no heartbeat for at least ${formatDuration(electionTimeout)} starts an election.`
    const rule = isSaturated ? `${name} is blocked until its disk has caught up, and a ${silence}` : `A ${silence}`
    return { causes: listStalls(present), rule }
  }),
  explainCaption(saturated, (_, context) => ({
    ...explainStatus(context, describeCommit(context)),
    harmReason: 'Writes arrived faster than a disk could store them.',
  })),
  explainCaption(degraded, (_, context) =>
    explainStatus(context, 'A node that is down rejects its clients’ requests.'),
  ),
  explainCaption(lossy, (_, context) => explainStatus(context, describeCommit(context))),
  explainCaption(partitioned, (_, context) => explainStatus(context, describeCommit(context))),
  explainCaption(unsafe, (quorums) => ({ rule: describeQuorums(quorums) })),
  explainCaption(healthy, (_, context) => {
    const change = context.present.latest(roles.outdated, roles.wins)
    const deposed = context.present.latest(roles.outdated)
    return deposed && deposed.event === change?.event
      ? { rule: describeDeposal(deposed.values), present: describeCommit(context) }
      : { rule: describeCommit(context) }
  }),
  defineEvent([roles.wins], {
    reasoning: ({ values: { node, term, votes } }, context) =>
      explainEvent(
        context,
        `${nodeLetter(node)} reached its election timeout, ` +
          `and won term ${formatNumber(term)} with ${formatCount(votes, 'votes')}.`,
      ),
  }),
  defineEvent([leaders.vacant], {
    reasoning(_, context) {
      const { part, values } = context.latest(roles.crashes, roles.stepsDown, roles.outdated)!
      const reason = part === roles.stepsDown ? 'no majority responded' : 'it saw a higher term'
      const loss = part === roles.crashes ? 'went down' : `stepped down because ${reason}`
      return explainEvent(
        context,
        `Leader ${nodeLetter(values.node)} ${loss}, which left the cluster without a leader.`,
      )
    },
  }),
  defineEvent([roles.outdated], {
    reasoning({ values: { node, sender, term } }, { findEarlier }) {
      const unchecked = findEarlier([roles.timesOut], ({ values }) => values.node === sender && values.term === term)
      const text = `Without pre-vote, ${nodeLetter(sender)} raised its term at each election timeout.`
      return {
        causes: [unchecked && { blames: [{ setting: 'preVote', harmless: true }], text }],
        rule: describeDeposal({ node, sender, term }),
      }
    },
  }),
  defineEvent([decision.loses], { reasoning: (_, { world }) => ({ causes: [blameQuorums(world)] }) }),
  defineEvent([request.refused], {
    reasoning({ event, values: { node } }, context) {
      const isFenced = context.latest(decision.fences)?.event === event
      const obstacle = context.world.nodes[node]!.role === 'down' ? 'that node was down' : 'no leader could take it'
      const reason = isFenced ? 'the storage had seen a higher term' : obstacle
      return explainEvent(context, `A request to ${nodeLetter(node)} was rejected, because ${reason}.`)
    },
  }),
  defineEvent([request.unanswered], { reasoning: (_, context) => explainEvent(context) }),
]
