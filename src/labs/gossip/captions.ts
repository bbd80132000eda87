import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  formatTimestamp,
  type Millis,
  pluralize,
} from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { addFailureNotice } from '../../kits/failure-notice.ts'
import { describeReplicaEvent } from '../../kits/replicas/observability.ts'
import type { Part } from '../../machine/part.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { GossipEvent } from './model/events.ts'
import { MEMBERSHIP_HISTORY_CAPACITY } from './model/history.ts'
import { type GossipWorld, MAX_HEARTBEAT_NODES, NEVER } from './model/world.ts'
import type { params } from './params/index.ts'

type GossipRunState = RunState<typeof params, GossipWorld>

const { members, rumor } = partRegistry.parts

/** How long a state change remains in the caption. */
const CAPTION_DURATION: Millis = 8000

const nodes = (count: number): string => formatQuantity(count, 'nodes')
const name = (value: number | undefined): string => (value === undefined ? 'a node' : `n${value}`)

/** Describes the cluster, and warns of false positives that the observer may not have heard of. */
export const caption = (run: GossipRunState): Caption =>
  addFailureNotice(
    describeCluster(run),
    run.now - run.world.stats.falseDeathAt,
    'A running node was just declared dead.',
  )

/** Describes the current round while a rumor is spreading, and otherwise the observer's latest membership change. */
function describeCluster(run: GossipRunState): Caption {
  const { complete, number: rumors, rumor } = run.world
  if (complete === NEVER && (rumor.infective > 0 || run.world.inFlight > 0)) return roundCaption(run)
  if (complete === NEVER && rumors > 0 && describeObstacle(run)) return residueCaption(run)
  const change = stateChangeCaption(run)
  if (change) return change
  if (rumors === 0) return membershipCaption(run)
  return complete === NEVER ? residueCaption(run) : convergedCaption(run)
}

/** Summarizes the observer's membership list. */
function membershipCaption({ world: { detector, replicas, stats }, params }: GossipRunState): Caption {
  const { nodes: there, up } = replicas
  if (detector === 'off') {
    const why = params.watch === 'off' ? '' : `: all-to-all heartbeats support at most ${MAX_HEARTBEAT_NODES} nodes`
    return {
      tone: 'idle',
      text: `**${nodes(up)}** ${pluralize(up, 'is', 'are')} running without failure detection${why}.`,
    }
  }
  const [alive = 0, suspect = 0, dead = 0] = stats.stateCounts
  const are = pluralize(up, 'is', 'are')
  const believed = `${formatNumber(alive)} alive, ${formatNumber(suspect)} suspect, ${formatNumber(dead)} dead`
  return {
    tone: suspect > 0 || up < there.used || dead > 0 ? 'caution' : 'fine',
    text:
      `${name(stats.observer)} sees **${believed}**. Actually, ${formatNumber(up)} of ${nodes(there.used)} ` +
      `${are} up.`,
  }
}

/** From this rate on, message loss slows a rumor noticeably. */
const HEAVY_LOSS = 0.25

/** Names what keeps rumors from reaching every node, if anything does. */
function describeObstacle({ params, world }: GossipRunState): string | undefined {
  if (world.replicas.partitioned) return 'Messages cannot cross the partition.'
  if (params.loss >= HEAVY_LOSS) return 'The network drops many of the messages.'
  return world.isOvertaking && world.rumor.infective > 0
    ? 'This rumor replaced the previous one before that reached every node.'
    : undefined
}

function roundCaption(run: GossipRunState): Caption {
  const { world } = run
  const { fanout, way } = run.params
  const { replicas, round, rumor, source } = world
  const share =
    `**${formatNumber(rumor.informed)} of ${formatNumber(replicas.up)}** ` +
    `${pluralize(rumor.informed, 'is', 'are')} informed`
  const obstacle = describeObstacle(run)
  const subject = world.number > 1 ? `Rumor ${formatNumber(world.number)} is spreading, and` : 'So far,'
  if (world.lastMissed > 0) {
    const miss = `Rumor ${formatNumber(world.number - 1)} missed ${nodes(world.lastMissed)}.`
    return { tone: 'caution', text: `${miss} ${subject} ${share}. ${obstacle ?? ''}`.trim() }
  }
  if (obstacle) return { tone: 'caution', text: `${subject} ${share}. ${obstacle}` }
  if (round.number === 0) return { tone: 'idle', text: `A rumor begins at ${name(source)}: ${share}.` }
  const peers = fanout === 1 ? 'one peer' : `${formatNumber(fanout)} peers`
  const each = round.callers === 1 ? '' : ' each'
  const activity = `${nodes(round.callers)} ${way === 'push' ? 'sent the rumor to' : 'contacted'} ${peers}${each}`
  const outcome = round.known > round.news ? ' Most messages now reach a node that already has the rumor.' : ''
  return { tone: 'fine', text: `In this round, ${activity}, and ${share}.${outcome}` }
}

function convergedCaption({ world }: GossipRunState): Caption {
  const { replicas, rounds, rumor } = world
  const waste = rumor.infective > 0 ? ' They cannot know that, so they keep sending duplicates.' : ''
  return {
    tone: 'fine',
    text: `**All ${formatNumber(replicas.up)}** nodes were informed in ${formatCount(rounds, 'rounds')}.${waste}`,
  }
}

function residueCaption(run: GossipRunState): Caption {
  const { detector, replicas, rumor } = run.world
  const missed = replicas.up - rumor.informed
  const obstacle = describeObstacle(run)
  const traffic = detector === 'off' ? '' : ' Failure detection keeps sending its own messages.'
  return {
    tone: 'caution',
    text:
      `The rumor **missed ${nodes(missed)}**, and no node is spreading it any more.` +
      (obstacle ? ` ${obstacle}${traffic}` : ''),
  }
}

/** Formats the reason for a state change from the values recorded with it. */
type Cause = (numbers: Readonly<Record<string, number>>) => string

/** Reason formatters for the transitions to suspect and dead. */
const causes: ReadonlyMap<Part, Cause> = new Map<Part, Cause>([
  [
    members.suspects,
    ({ accuser, observer }) => (accuser === observer ? 'its probe failed' : `${name(accuser)} reported it`),
  ],
  [members.confirms, () => 'the suspicion timeout expired'],
  [members.condemns, ({ accuser }) => `${name(accuser)} reported it`],
  [members.drops, () => 'its probe failed'],
  [members.quiets, ({ silent = NaN }) => `no heartbeat came for ${formatDuration(silent)}`],
  [members.expires, ({ silent = NaN }) => `no heartbeat came for ${formatDuration(silent)}`],
  [
    members.convicts,
    ({ phi = NaN, silent = NaN }) => `phi was ${formatNumber(phi)} after ${formatDuration(silent)} of silence`,
  ],
])

const captionedParts = [
  ...causes.keys(),
  members.refutes,
  members.rejoins,
  members.beats,
  members.joins,
  members.leaves,
  members.forgets,
]

/** Describes the observer's latest membership change, if it is recent. */
function stateChangeCaption(run: GossipRunState): Caption | undefined {
  let part: Part | undefined
  for (const candidate of captionedParts) {
    if (run.count(candidate) === 0) continue
    if (part === undefined || run.last(candidate) >= run.last(part)) part = candidate
  }

  if (part === undefined || run.now - run.last(part) > CAPTION_DURATION) return undefined
  const numbers = run.numbers(part)
  const observerName = name(numbers['observer'])
  const memberName = name(numbers['member'])

  const actual = describeActualState(run, memberName, numbers)
  const cause = causes.get(part)?.(numbers)
  switch (part) {
    case members.suspects:
    case members.quiets:
      return {
        tone: 'suspect',
        text: `Node ${observerName} began to **suspect ${memberName}** because ${cause}. ${actual}.`,
      }
    case members.beats:
      return { tone: 'fine', text: `Node ${observerName} received a **heartbeat from ${memberName}**.` }
    case members.refutes:
    case members.rejoins:
      return {
        tone: 'fine',
        text: `Node ${observerName} learned that **${memberName} is alive** after all.`,
      }
    case members.joins:
      return { tone: 'fine', text: `Node ${observerName} **discovered ${memberName}**.` }
    case members.forgets:
      return {
        tone: 'idle',
        text: `Node ${observerName} **removed ${memberName}** from its membership list. ${actual}.`,
      }
    case members.leaves:
      return { tone: 'idle', text: `Node ${observerName} learned that **${memberName} has left**.` }
    default:
      return {
        tone: 'failed',
        text: `Node ${observerName} marked **${memberName} dead** because ${cause}. ${actual}.`,
      }
  }
}

/** Describes whether the member is actually down, and for how long. */
function describeActualState(
  { world, now }: GossipRunState,
  memberName: string,
  { member = -1 }: Readonly<Record<string, number>>,
): string {
  const downAt = world.stats.downAt[member]
  if (downAt === undefined || downAt === NEVER) return `In fact ${memberName} is up`
  return `In fact ${memberName} has been down for ${formatDuration(Math.round((now - downAt) / 100) * 100)}`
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

/** Describes an event for the event log. */
export function describeEvent(event: GossipEvent): string | undefined {
  switch (event.type) {
    case 'round':
      return 'A round began'
    case 'turn':
      return `Node ${event.node} began its round`
    case 'tell':
      return `Node ${event.from} sent the rumor to node ${event.node}`
    case 'ask':
      return `Node ${event.from} asked node ${event.node} for the rumor`
    case 'reply':
      return `Node ${event.from} replied that the rumor was ${event.news ? 'new' : 'a duplicate'}`
    case 'compare':
      return 'Every node started an anti-entropy exchange with one peer'
    case 'offer':
    case 'return':
      return `Node ${event.from} sent its anti-entropy state to node ${event.node}`
    case 'mail':
      return `A message from node ${event.from} reached node ${event.node}`
    case 'timer':
      return `A timer fired on node ${event.node}`
    case 'beat':
      return `Node ${event.node} sent its heartbeat`
    case 'pulse':
      return `The heartbeat of node ${event.from} reached node ${event.node}`
    case 'check':
      return `Node ${event.node} checked the heartbeat timeout of node ${event.member}`
    case 'announcement':
      return `Node ${event.from} sent a membership update to node ${event.node}`
    case 'rumor':
    case 'sendOne':
    case 'next':
      return 'A new rumor began'
    default:
      return describeReplicaEvent(event)
  }
}
