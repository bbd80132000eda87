import {
  capitalize,
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  nodeLetter,
} from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { hasWriteOverlap, type Quorums } from '../../../engines/raft/quorums.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type ClusterEvent, type ClusterWorld, findLeaders } from '../model/world.ts'
import type { params } from '../params.ts'
import { countReachable, type Faults, readFaults } from './faults.ts'

type ClusterInquiry = Inquiry<typeof params, ClusterWorld, ClusterEvent>

const { decision, leaders, request, roles } = partRegistry.parts

/** Returns one sentence that lists the faults, or an empty string. */
function describeFaults({
  diskRate,
  down,
  hasCutLinks,
  isolated,
  loss,
  others,
  slow,
  stalled,
  writeRate,
}: Faults): string {
  const clauses = [
    isolated && `a partition separates ${isolated} from ${others}`,
    hasCutLinks && 'links between nodes are cut',
    down && `${down.length > 1 ? 'nodes' : 'node'} ${down} crashed`,
    diskRate > 0 && writeRate > diskRate
      ? `writes arrive at ${formatNumber(writeRate)} per second, but a disk stores only ${formatNumber(diskRate)}, ` +
        'so its backlog stalls the leader and its heartbeats'
      : stalled && `${stalled} waits for its disk, and handles no messages`,
    slow && `messages of ${slow} are delayed`,
    loss > 0 &&
      `the network drops ${formatQuantity(loss, 'share')} of messages, including heartbeats and forwarded writes`,
  ].filter(Boolean)
  return clauses.length === 0 ? '' : `${capitalize(clauses.join(', and '))}.`
}

function explainElection({ latest, params: values, world }: ClusterInquiry): string {
  const { node, term, votes } = latest<'node' | 'term' | 'votes'>(roles.wins)!.values
  const won =
    `${nodeLetter(node)} heard no heartbeat within its election timeout, ` +
    `and won term ${formatNumber(term)} with ${formatCount(votes, 'votes')}.`
  const old = findLeaders(world).find(({ id }) => id !== node)
  if (!old) return won
  const reached = countReachable(world, old)
  const limit = `; it reaches ${formatCount(reached, 'nodes')}, and a commit needs ${values.copiesNeeded}`
  return `${won} ${nodeLetter(old.id)} has not heard of that, so it still acts as leader${reached < values.nodes ? limit : ''}.`
}

function explainVacancy({ latest, params: values }: ClusterInquiry): string {
  const { part, values: last } = latest<'node' | 'term'>(roles.crashes, roles.stepsDown, roles.outdated)!
  const name = nodeLetter(last.node)
  const loss =
    part === roles.crashes
      ? `That removed the leader, ${name}.`
      : part === roles.stepsDown
        ? `No majority responded to leader ${name} for an election timeout, so it stepped down.`
        : `Leader ${name} saw the higher term ${formatNumber(last.term)}, so it stepped down.`
  return (
    `${loss} No write commits until a node’s election timeout of at least ` +
    `${formatDuration(values.electionTimeout)} ends and it wins ${formatCount(values.votesNeeded, 'votes')}.`
  )
}

function explainDisruption({ occurrence, params: values }: ClusterInquiry): string {
  const { node = 0, sender = 0, term = 0 } = occurrence!.values
  const rise = values.preVote
    ? 'An election that no node won had raised'
    : 'Without pre-vote, each election timeout without a heartbeat raised'
  return (
    `${rise} the term of ${nodeLetter(sender)}, up to ${formatNumber(term)}. When its message reached ${nodeLetter(node)}, ` +
    `${nodeLetter(node)} had to step down for that higher term, although a majority still followed it.`
  )
}

function explainQuorums(quorums: Quorums): string {
  const { copiesNeeded, nodes, votesNeeded } = quorums
  const election = `An election needs ${votesNeeded} of ${nodes} votes`
  return hasWriteOverlap(quorums)
    ? `${election}, so two sides can each elect a leader.`
    : `${election} and a commit needs ${formatCount(copiesNeeded, 'nodes')}, so a new leader can lack a committed write.`
}

function explainFailedRequest({ occurrence, params: values, world }: ClusterInquiry): string {
  const node = world.nodes[occurrence!.values['node']!]!
  const name = nodeLetter(node.id)
  const [leader] = findLeaders(world)
  if (occurrence!.part === request.refused)
    return `A request to ${name} was rejected, because ${node.role === 'down' ? 'that node is down' : 'no leader could take it'}.`
  const earlier =
    leader && leader.electedAt > 0 && !world.replicas.partitioned
      ? ` ${nodeLetter(leader.id)} has since been elected.`
      : ''
  const isAfterElection = world.leaders.since > occurrence!.time - values.patience
  return (
    `A request to ${name} got no response from a leader with a quorum within ${formatDuration(values.patience)}, ` +
    'so it timed out.' +
    (isAfterElection ? earlier : '')
  )
}

function describeResult(inquiry: ClusterInquiry): string | undefined {
  const { caption, occurrence, params: values, world } = inquiry
  if (hasKind(caption, 'unsafe')) return explainQuorums(caption!.figures as Record<keyof Quorums, number>)
  if (hasKind(caption, 'noQuorum') || occurrence?.part === roles.unheard) {
    const reached = caption?.figures?.['reached'] as number | undefined
    return reached !== undefined && reached < values.copiesNeeded
      ? `The leader can store a write on only ${formatCount(reached, 'nodes')}, and a commit needs ${values.copiesNeeded}.`
      : 'No majority has responded to the leader for three heartbeat intervals.'
  }
  if (hasKind(caption, 'stalled') && caption?.event?.isStandIn)
    return (
      'Raft stores each entry on disk before it goes on, so a stalled leader sends no heartbeats. ' +
      `A follower that hears none for at least ${formatDuration(values.electionTimeout)} starts an election.`
    )
  switch (occurrence?.part) {
    case leaders.rival:
    case roles.wins:
      return explainElection(inquiry)
    case leaders.vacant:
      return explainVacancy(inquiry)
    case roles.outdated:
      return occurrence.event === world.disruptedBy ? explainDisruption(inquiry) : undefined
    case decision.loses:
      return (
        `${explainQuorums(world.minQuorums)} ${nodeLetter(occurrence.values['node']!)} had committed entry ` +
        `${formatNumber(occurrence.values['entry']!)}, but overwrote it with the log of the leader of term ` +
        `${formatNumber(occurrence.values['term']!)}.`
      )
    case request.unanswered:
    case request.refused:
      return explainFailedRequest(inquiry)
    default:
      return (
        caption &&
        `A write commits only if it reaches a leader that can store it on ${formatCount(values.copiesNeeded, 'nodes')}.`
      )
  }
}

/** Tells how the faults led to an election, a lost write or a failed request. */
export function account(inquiry: ClusterInquiry): string | undefined {
  const result = describeResult(inquiry)
  if (result === undefined) return undefined
  // The faults at the event caused it. Those of the caption are newer, and explain a condition that has only just begun.
  const current = inquiry.caption?.figures as Faults | undefined
  const faults = describeFaults(readFaults(inquiry)) || (current ? describeFaults(current) : '')
  return `${faults} ${result}`.trim()
}
