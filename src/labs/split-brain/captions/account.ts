import { formatCount, formatDuration, formatNumber, nodeLetter } from '../../../base/units.ts'
import { type Account, type Cause, createExplainers, type Inquiry } from '../../../contract/account.ts'
import type { Numbers } from '../../../contract/run-state.ts'
import { majority } from '../../../engines/raft/node.ts'
import { hasSafeQuorums, hasWriteOverlap, type Quorums } from '../../../engines/raft/quorums.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type ClusterEvent, type ClusterWorld, findLeaders } from '../model/world.ts'
import type { params } from '../params.ts'
import { countReachable, describeRecovery, listFaults, listStalls } from './faults.ts'
import { degraded, healthy, lossy, noQuorum, partitioned, rivals, saturated, stalled, unsafe } from './index.ts'

type ClusterInquiry = Inquiry<typeof params, ClusterWorld, ClusterEvent>

const { defineEvent, explainCaption } = createExplainers<typeof params, ClusterWorld, ClusterEvent>()
const { decision, leaders, request, roles } = partRegistry.parts

/** A lasting condition is explained by the faults and settings of the present. */
const explainCondition = ({ present }: ClusterInquiry, rule: string): Account<typeof params> => ({
  causes: listFaults(present),
  rule,
})

/** An event is explained by the faults of its time. */
const explainEvent = (inquiry: ClusterInquiry, rule?: string): Account<typeof params> => ({
  causes: listFaults(inquiry),
  rule,
  present: describeRecovery(inquiry.world, inquiry.present.world),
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

const describeCommit = ({ present }: ClusterInquiry): string =>
  `A write commits only if it reaches a leader that can store it on ${formatCount(present.params.copiesNeeded, 'nodes')}.`

const describeDeposal = ({ node, sender, term }: Numbers<'node' | 'sender' | 'term'>): string =>
  `${nodeLetter(node)} had to step down when a message from ${nodeLetter(sender)} ` +
  `carried the higher term ${formatNumber(term)}.`

export const explanations = [
  explainCaption(rivals, ({ copiesNeeded, rival }, inquiry) => {
    const { world } = inquiry.present
    const reached = countReachable(world, findLeaders(world)[1]!)
    return {
      causes: [...listFaults(inquiry.present), blameQuorums(world)],
      rule:
        `${rival} has seen no higher term, so it still acts as leader; ` +
        `it reaches ${formatCount(reached, 'nodes')}, and a commit needs ${copiesNeeded}.`,
    }
  }),
  explainCaption(noQuorum, ({ copiesNeeded, reached }, inquiry) =>
    explainCondition(
      inquiry,
      reached < copiesNeeded
        ? describeCommit(inquiry)
        : 'No majority has responded to the leader’s last three heartbeats.',
    ),
  ),
  explainCaption(stalled, ({ electionTimeout, stalled: name }, { present }) => {
    const isFull = present.world.stalls.some(({ isSaturated }, id) => isSaturated && nodeLetter(id) === name)
    const silence = `follower that gets no heartbeat for at least ${formatDuration(electionTimeout)} starts an election.`
    const rule = isFull ? `${name} stalled when writes filled its disk’s buffer, and a ${silence}` : `A ${silence}`
    return { causes: listStalls(present), rule }
  }),
  explainCaption(saturated, (_, inquiry) => explainCondition(inquiry, describeCommit(inquiry))),
  explainCaption(degraded, (_, inquiry) =>
    explainCondition(inquiry, 'A node that is down rejects its clients’ requests.'),
  ),
  explainCaption(lossy, (_, inquiry) => explainCondition(inquiry, describeCommit(inquiry))),
  explainCaption(partitioned, (_, inquiry) => explainCondition(inquiry, describeCommit(inquiry))),
  explainCaption(unsafe, (quorums) => ({ rule: describeQuorums(quorums) })),
  explainCaption(healthy, (_, inquiry) => {
    const change = inquiry.present.latest(roles.outdated, roles.wins)
    const deposed = inquiry.present.latest(roles.outdated)
    return deposed && deposed.event === change?.event
      ? { rule: describeDeposal(deposed.values), present: describeCommit(inquiry) }
      : { rule: describeCommit(inquiry) }
  }),
  defineEvent([roles.wins], {
    account: ({ values: { node, term, votes } }, inquiry) =>
      explainEvent(
        inquiry,
        `${nodeLetter(node)} reached its election timeout, ` +
          `and won term ${formatNumber(term)} with ${formatCount(votes, 'votes')}.`,
      ),
  }),
  defineEvent([leaders.vacant], {
    account(_, inquiry) {
      const { part, values } = inquiry.latest(roles.crashes, roles.stepsDown, roles.outdated)!
      const reason = part === roles.stepsDown ? 'no majority responded' : 'it saw a higher term'
      const loss = part === roles.crashes ? 'went down' : `stepped down because ${reason}`
      return explainEvent(
        inquiry,
        `Leader ${nodeLetter(values.node)} ${loss}, which left the cluster without a leader.`,
      )
    },
  }),
  defineEvent([roles.outdated], {
    account({ values: { node, sender, term } }, { findEarlier }) {
      const unchecked = findEarlier([roles.timesOut], ({ values }) => values.node === sender && values.term === term)
      const text = `Without pre-vote, ${nodeLetter(sender)} raised its term at each election timeout.`
      return {
        causes: [unchecked && { blames: [{ setting: 'preVote', harmless: true }], text }],
        rule: describeDeposal({ node, sender, term }),
      }
    },
  }),
  defineEvent([decision.loses], { account: (_, { world }) => ({ causes: [blameQuorums(world)] }) }),
  defineEvent([request.refused], {
    account({ event, values: { node } }, inquiry) {
      const isFenced = inquiry.latest(decision.fences)?.event === event
      const obstacle = inquiry.world.nodes[node]!.role === 'down' ? 'that node was down' : 'no leader could take it'
      const reason = isFenced ? 'the storage had seen a higher term' : obstacle
      return explainEvent(inquiry, `A request to ${nodeLetter(node)} was rejected, because ${reason}.`)
    },
  }),
  defineEvent([request.unanswered], { account: (_, inquiry) => explainEvent(inquiry) }),
]
