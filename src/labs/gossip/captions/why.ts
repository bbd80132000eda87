import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  formatRoundedDuration,
  formatTimestamp,
} from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { describeStopRule } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { GossipEvent } from '../model/events.ts'
import { MEMBERSHIP_HISTORY_CAPACITY } from '../model/history.ts'
import { type GossipWorld, NEVER } from '../model/world.ts'
import type { params } from '../params/index.ts'

type GossipRunState = RunState<typeof params, GossipWorld>
type GossipInquiry = Inquiry<typeof params, GossipWorld, GossipEvent>

const { members, rumor } = partRegistry.parts

/** Says what became of the messages that carried the current rumor. */
function describeDeliveries({ params: values, world }: GossipInquiry): string {
  const since = (name: 'transmissions' | 'lost' | 'known'): number => world.totals[name] - world.totalsBefore[name]
  const sent = since('transmissions')
  const lost = since('lost')
  const messages = `${formatCount(sent, 'messages')} with rumor ${formatNumber(world.number)}`
  if (sent === 0) return `Rumor ${formatNumber(world.number)} began at n${world.source}, and no node has sent it yet.`
  if (!values.forwards) return `Node n${world.source} sent ${messages}, and ${formatNumber(lost)} got lost.`
  if (lost === 0)
    return `Nodes sent ${messages} to random peers, and ${formatNumber(since('known'))} reached a node that already had it.`
  const cause = world.replicas.partitioned
    ? 'at the partition'
    : values.loss > 0
      ? 'in the network'
      : 'on the way to a node that was down or unreachable'
  return `Nodes sent ${messages}, and ${formatNumber(lost)} got lost ${cause}.`
}

/** Tells why the rumor that the caption names missed nodes. */
function explainMiss(inquiry: GossipInquiry, missed: string): string {
  const { findEarlier, now, occurrence, params: values, world } = inquiry
  const { node, round } = occurrence?.values ?? {}
  if (occurrence?.part === rumor.tires && !values.forwards)
    return `${describeDeliveries(inquiry)} No node forwards a rumor, so it never reached ${missed}.`
  if (occurrence?.part === rumor.tires)
    return (
      `${describeDeliveries(inquiry)} A node stops ${describeStopRule(values)}, ` +
      `and the last one, n${node}, stopped in round ${round}. The rumor never reached ${missed}.`
    )
  if (occurrence?.part !== rumor.begins || world.lastMissed === 0)
    return (
      'A node loses the rumor when it goes down, and comes up without it. ' +
      `No running node is spreading it, so it does not reach ${missed}.`
    )
  const previous = findEarlier(rumor.begins, ({ event }) => event < occurrence.event)
  const age = previous ? ` had spread for ${formatRoundedDuration(now - previous.time)} and` : ''
  const obstacle = world.replicas.partitioned
    ? ' across the partition'
    : values.loss > 0
      ? `, with ${formatQuantity(values.loss, 'share')} of the messages lost,`
      : ''
  return `Rumor ${formatNumber(world.number - 1)}${age} had not reached ${missed}${obstacle} when the next rumor replaced it.`
}

/** Says why a member did not respond, as the start of a sentence. */
function describeSilence({ now, params: values, world }: GossipInquiry, member: number): string {
  const downAt = world.stats.downAt[member] ?? NEVER
  if (downAt !== NEVER) return `Node n${member} had been down for ${formatRoundedDuration(now - downAt)}`
  if (world.replicas.partitioned) return `Node n${member} was up, but the partition cut it off from some nodes`
  return values.loss > 0
    ? `Node n${member} was up, but the network lost ${formatQuantity(values.loss, 'share')} of all messages`
    : `Node n${member} was up, but had been slow or unreachable`
}

function describeLostContact({ findEvent, params: values, world }: GossipInquiry): string {
  if (world.replicas.partitioned) return 'The partition kept a running node’s messages from the other side'
  const hasRestarted = values.loss === 0 && findEvent(({ type }) => type === 'restart') !== undefined
  return hasRestarted
    ? 'A node that has restarted was not heard from'
    : 'Messages to or from a running node were lost or late'
}

/** Tells what happened to a rumor's messages, or why an observer changed its mind about a member. */
export function account(inquiry: GossipInquiry): string | undefined {
  const { caption, occurrence, params: values, world } = inquiry
  const { accuser, member = 0, observer, phi = 0, silent = 0 } = occurrence?.values ?? {}
  const { missedNodes, obstacle, phase } = caption?.figures ?? {}
  if (hasKind(caption, 'falseDeath'))
    return `${describeLostContact(inquiry)} for longer than a detector waits, so that detector declared it dead.`
  if (hasKind(caption, 'missed')) return explainMiss(inquiry, formatCount(Number(missedNodes), 'nodes'))
  if (hasKind(caption, 'rumor')) {
    const blocked =
      obstacle === 'partition' && phase === 'spreading'
        ? ' Only the nodes on its side of the partition can get it.'
        : ''
    if (!values.forwards) return `${describeDeliveries(inquiry)} No node forwards a rumor.${blocked}`
    return (
      `${describeDeliveries(inquiry)} Each ${values.way === 'push' ? 'infective ' : ''}node contacts ` +
      `${formatCount(values.fanout, 'peers')} every ${formatDuration(values.roundPeriod)}.${blocked}`
    )
  }
  const cause = describeSilence(inquiry, member)
  switch (occurrence?.part) {
    case members.suspects:
      return (
        `${cause}, so a probe from n${accuser} got no ack. ` +
        `${accuser === observer ? `Node n${observer} therefore suspects it.` : `That suspicion reached n${observer} by gossip.`}`
      )
    case members.confirms:
      return (
        `${cause}, so it was suspected. ` +
        `No refutation reached n${observer} before the suspicion timeout, so n${observer} declared it dead.`
      )
    case members.condemns:
      return `${cause}, so n${accuser} declared it dead. That report reached n${observer}, which accepted it.`
    case members.drops:
      return `${cause}, so the probe from n${observer} got no ack. Suspicion is disabled, so that counts as death.`
    case members.quiets:
    case members.expires:
      return (
        `${cause}. No heartbeat reached n${observer} for ${formatDuration(silent)}, ` +
        `which is its ${occurrence.part === members.quiets ? 'suspect' : 'dead'} timeout.`
      )
    case members.convicts:
      return (
        `${cause}. After ${formatDuration(silent)} without a heartbeat, ` +
        `phi at n${observer} was ${formatNumber(phi)}, and the threshold is ${formatNumber(values.phiThreshold)}.`
      )
    case undefined:
      return world.detector === 'off'
        ? 'No failure detector runs, so no node learns of a crash.'
        : 'The observer has not suspected any member yet.'
    default:
      return undefined
  }
}

/** Maximum number of history badges in the Why panel. */
const MAX = 6
const badges = [
  { label: 'alive', tone: 'fine' },
  { label: 'suspect', tone: 'caution' },
  { label: 'dead', tone: 'failed' },
  { label: 'left', tone: 'idle' },
] as const
const memberParts: readonly number[] = Object.values(members)

/** Returns the member's recent states at this observer, oldest first. */
export function evidence(part: number, run: GossipRunState): DecisionEvidence | undefined {
  if (!memberParts.includes(part)) return undefined
  const { history } = run.world.stats
  const { member, observer } = run.numbers(part)
  const items: DecisionEvidence['items'][number][] = []
  const first = Math.max(0, history.total - MEMBERSHIP_HISTORY_CAPACITY)
  for (let i = history.total - 1; i >= first && items.length < MAX; i -= 1) {
    const index = i % MEMBERSHIP_HISTORY_CAPACITY
    if (history.member[index] !== member || history.observer[index] !== observer) continue
    const badge = badges[history.state[index] as number]
    if (!badge) continue
    const at = formatTimestamp(history.at[index] as number)
    items.push({ label: `${badge.label} ${at}`, tone: badge.tone, event: history.event[index] as number })
  }
  return items.length > 0
    ? { title: 'Recent states of the member at this observer.', items: items.reverse() }
    : undefined
}

/** Returns the current totals that the Why panel shows for a past transition. */
export function followUpStats(part: number, { world }: GossipRunState): readonly (readonly [string, string])[] {
  if (part !== rumor.begins) return []
  const { complete, messages, replicas, rumor: spread } = world
  return [
    ['Informed nodes', `${formatNumber(spread.informed)} of ${formatNumber(replicas.up)}`],
    ['Messages so far', formatNumber(messages)],
    ...(complete === NEVER ? [] : ([['Converged at', formatTimestamp(complete)]] as const)),
  ]
}
