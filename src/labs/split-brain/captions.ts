import { formatCount, formatDuration, formatNumber, type Millis, nodeLetter, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { pendingReplicaCount } from '../../engines/raft/node.ts'
import { hasSafeQuorums } from '../../engines/raft/quorums.ts'
import { isRecentFailure } from '../../kits/failure-notice.ts'
import { canConnect } from '../../kits/network.ts'
import { describeReplicaEvent } from '../../kits/replicas/observability.ts'
import { remainingStall } from './model/stalls.ts'
import { type ClusterEvent, type ClusterWorld, findLeaders } from './model/world.ts'
import type { params } from './params.ts'

/** From this rate on, message loss disturbs heartbeats and forwarded requests noticeably. */
const HEAVY_LOSS = 0.1

/** Describes the cluster and, during trouble, the load or message loss behind it. */
export function caption(run: RunState<typeof params, ClusterWorld>): Caption {
  const { diskRate, loss, writeRate } = run.params
  const { tone, text } = describeLeaders(run)
  if (diskRate > 0 && writeRate > diskRate)
    return {
      tone: tone === 'fine' ? 'caution' : tone,
      text: `${text} Writes arrive faster than a disk can store them.`,
    }
  return { tone, text: tone !== 'fine' && loss >= HEAVY_LOSS ? `${text} The network is dropping messages.` : text }
}

/** Describes the current leaders and whether they can safely commit writes. */
function describeLeaders({ now, params: values, world }: RunState<typeof params, ClusterWorld>): Caption {
  const [leader, old, third] = findLeaders(world)
  const { lost } = world.ledger.population
  if (!leader)
    return { tone: 'failed', text: `**No leader**: a candidate needs ${formatCount(values.votesNeeded, 'votes')}.` }
  const leading = `${nodeLetter(leader.id)} leads term ${formatNumber(leader.term)}`
  const stalled = [leader, old].find((node) => node && remainingStall(world, node.id, now) > 0)
  if (stalled) {
    const stall = `${nodeLetter(stalled.id)}’s **disk is stalled**, so it sends no heartbeats`
    const timeout = formatDuration(values.electionTimeout)
    return {
      tone: 'caution',
      text: stalled === old ? `${stall}. ${leading}.` : `${stall}. The election timeout is ${timeout}.`,
    }
  }
  if (old) {
    const believes = `${nodeLetter(old.id)} still thinks it leads term ${formatNumber(old.term)}`
    const both = `**${third ? 'Several' : 'Two'} leaders**: ${leading}. ${believes}`
    if (!hasSafeQuorums(values)) return { tone: 'failed', text: `${both}. Writes that it commits now can be lost.` }
    const waiting = old.log.last - old.commitIndex
    const acks = `${pendingReplicaCount(old)} of ${values.copiesNeeded}`
    const lacking = `has only ${acks} acknowledgements for ${formatCount(waiting, 'writes')}`
    return { tone: 'caution', text: `${both}, but ${waiting > 0 ? lacking : 'cannot commit'}.` }
  }
  if (leader.role === 'leader.unheard')
    return { tone: 'caution', text: `${leading}, but has **lost contact with the majority**.` }
  const reached = world.nodes.filter(
    ({ id, role }) => role !== 'down' && canConnect(world.replicas.network, leader.id, id),
  ).length
  if (reached < values.copiesNeeded)
    return {
      tone: 'failed',
      text:
        `${leading}, but **cannot commit**: ` +
        `it reaches only ${reached} of the ${values.copiesNeeded} nodes required.`,
    }
  if (world.replicas.partitioned)
    return {
      tone: 'caution',
      text: `The network is **partitioned**. ${leading} and serves the nodes that can reach it.`,
    }
  if (lost > 0)
    return {
      tone: 'failed',
      text:
        `${leading}. The cluster has **lost** ${formatCount(lost, 'writes')} that it had committed, because it ` +
        'elected a leader that did not have them.',
    }
  const failures = describeFailures(world, leader.id, now)
  if (failures) return { tone: 'caution', text: `${leading}, but ${failures}.` }
  if (!hasSafeQuorums(values))
    return {
      tone: 'caution',
      text: `${leading}. The quorums are **too small**, so a partition can lose committed writes.`,
    }
  return {
    tone: 'fine',
    text: `**${leading}** and commits each write once it is on ${formatCount(values.copiesNeeded, 'nodes')}.`,
  }
}

/** Describes the requests that time out or are rejected despite a leader with a quorum, and a fault that explains it. */
function describeFailures(world: ClusterWorld, leader: number, now: Millis): string | undefined {
  const { failedAt, nodes, replicas, stalls, writes } = world
  const outcome = (['unanswered', 'refused'] as const).find((key) => isRecentFailure(now - failedAt[key]))
  if (!outcome) return undefined
  const noun = writes[outcome] > 0 ? 'writes' : 'reads'
  const counts = world[noun]
  const total = `**${formatNumber(counts[outcome])} of ${formatCount(counts.asked, noun)}**`
  const verb = outcome === 'unanswered' ? 'timed out' : `${pluralize(counts[outcome], 'was', 'were')} rejected`
  const summary = `${total} so far ${verb}`
  if (outcome === 'unanswered' && replicas.network.slowness[leader]! > 0) return `${summary}: the leader is slow`
  const stall = stalls.reduce((latest, other) => (other.until > latest.until ? other : latest))
  const sinceStall = counts[outcome] - stall.before[noun][outcome]
  if (stall.until > 0 && isRecentFailure(now - stall.until) && sinceStall > 0) {
    const portion = sinceStall === counts[outcome] ? 'all' : `${formatNumber(sinceStall)} of them`
    return `${summary}, ${portion} since the disk stall on ${nodeLetter(stalls.indexOf(stall))} began`
  }
  const down = nodes.find(({ role }) => role === 'down')
  return down ? `${summary}. ${nodeLetter(down.id)} is down and cannot serve its clients` : summary
}

/** Describes an event for the log. */
export function describeEvent(event: ClusterEvent): string {
  switch (event.type) {
    case 'message':
      return `${nodeLetter(event.to)} received ${event.message.kind} from ` + `${nodeLetter(event.message.from)}`
    case 'timer':
      return `The Raft timer on ${nodeLetter(event.node)} fired`
    case 'arrival':
    case 'sendOne':
      return 'A client sent a request'
    case 'forwarded':
      return `A request was forwarded to ${nodeLetter(event.to)}`
    case 'resumed':
      return `${nodeLetter(event.to)} took up a request that had waited for its disk`
    case 'stall':
      return (
        `The disk of ${event.node < 0 ? 'the leader' : nodeLetter(event.node)} stalled for ` +
        `${formatDuration(event.duration)}`
      )
    case 'timeout':
      return 'A request’s timeout timer fired'
    default:
      return describeReplicaEvent(event, nodeLetter)
  }
}
