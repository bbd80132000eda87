import { formatCount, formatDuration, formatNumber, type Millis, pluralize } from '../../base/units.ts'
import { type CaptionOf, defineCaption, defineResponse, inPast, selectTone } from '../../contract/caption.ts'
import { type ActOrSetting, createExplainers, type Reasoning, type WhyContext } from '../../contract/explanation.ts'
import { asStandIn, type Numbers, type RunState } from '../../contract/run-state.ts'
import { WATCHING } from '../../engines/reconciliation/watch.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type FleetEvent, type FleetWorld, type Setback, WATCH } from './model/world.ts'
import type { params } from './params.ts'
import { selectedStrategy } from './probes.ts'

type FleetRunState = RunState<typeof params, FleetWorld>

const { ack, controller, messages, push, reconcile, watch } = partRegistry.parts

/** The opening words of the caption for each strategy. */
const captionPrefixes = {
  push: 'With push',
  ack: 'With acknowledged push',
  pull: 'With pull',
  watch: 'With watch',
} as const

/** The parts that show a lost message, by strategy. */
export const losses = [
  [push.lost],
  [ack.lost, ack.ackLost],
  [reconcile.pollLost],
  [watch.lost, watch.breaks, watch.refused],
] as const

type Fleet = Numbers<'right' | 'agents' | 'desired'> & { readonly way: keyof typeof captionPrefixes }

/** Agents fall behind and catch up faster than a sentence can be read, so only its numbers change. */
const describeFleet = ({ right, agents, way }: Fleet): string =>
  `${captionPrefixes[way]}, **${formatNumber(right)} of ` +
  `${formatCount(agents, 'agents')}** ${pluralize(agents, 'is', 'are')} in sync.`

/** Declares a lasting status that is a failure while any agent is out of sync. */
const defineStatus = <const Kind extends string>(kind: Kind, explain: (way: Fleet['way']) => string) =>
  defineCaption(
    kind,
    ({ right, agents }) => (right === agents ? 'caution' : 'failed'),
    (fleet: Fleet) => `${describeFleet(fleet)} ${explain(fleet.way)}`,
  )

const delivering = defineCaption(
  'delivering',
  ({ right, agents, isLagging }) => selectTone({ caution: isLagging, idle: right < agents }),
  (fleet: Fleet & Numbers<'changeRate'> & { readonly isLagging: boolean }) =>
    `${describeFleet(fleet)} ${fleet.way === 'pull' ? 'A change reaches each at its next poll' : 'Each change is sent at once'}.`,
)

const controllerDown = defineStatus('controllerDown', () => 'The controller is down, so no change reaches them.')

const LOSS_EFFECTS: Readonly<Record<Fleet['way'], string>> = {
  push: 'Commands are being lost, and nothing sends them again.',
  ack: 'Messages are being lost, so the controller retries each command until it is acknowledged.',
  pull: 'Messages are being lost, so an agent catches up only when a poll and its response both arrive.',
  watch: 'Messages are being lost, so TCP retransmits each event until it arrives.',
}

const losing = defineCaption(
  'losing',
  ({ right, agents, way }) => (right < agents && (way === 'push' || 2 * right < agents) ? 'failed' : 'caution'),
  (fleet: Fleet) => `${describeFleet(fleet)} ${LOSS_EFFECTS[fleet.way]}`,
)

/** `isBrief` is set if the agents catch up before a sentence could be read. */
type Lag = Fleet & { readonly isBrief: boolean }

const reconnecting = inPast(
  defineResponse('reconnecting', 'caution', (fleet: Lag) =>
    fleet.isBrief
      ? 'Streams broke, so agents had to **reconnect**.'
      : `${describeFleet(fleet)} Broken streams must reconnect.`,
  ),
  ({ isBrief }) => isBrief,
)

const REPAIRS: Readonly<Record<Fleet['way'], string>> = {
  push: 'and push never notices',
  ack: 'and acknowledged push never notices',
  pull: 'and each poll replaces them',
  watch: 'and each resync replaces them',
}

const dying = defineCaption(
  'dying',
  ({ right, agents, way }) => (right < agents && (way === 'push' || way === 'ack') ? 'failed' : 'caution'),
  (fleet: Fleet) => `${describeFleet(fleet)} Workers keep dying, ${REPAIRS[fleet.way]}.`,
)

const drifting = defineStatus('drifting', (way) =>
  way === 'watch'
    ? 'Without a resync, an agent reconciles only when the stream delivers an event.'
    : 'Nothing detects the drift of the others.',
)

const repairing = inPast(
  defineCaption('repairing', 'caution', (fleet: Lag) => {
    const remedy = fleet.way === 'ack' ? 'retry' : 'reconciliation'
    return fleet.isBrief
      ? `Agents **fell behind**, and had to wait for a ${remedy}.`
      : `${describeFleet(fleet)} Others wait for the next ${remedy}.`
  }),
  ({ isBrief }) => isBrief,
)

export type FleetStatus = CaptionOf<
  | typeof controllerDown
  | typeof delivering
  | typeof drifting
  | typeof dying
  | typeof losing
  | typeof reconnecting
  | typeof repairing
>

/** A wait up to this long can end before its caption has been read. */
const BRIEF_WAIT: Millis = 5000
/** The share of the time between two changes from which agents are clearly behind more often than not. */
const LAGGING_SHARE = 0.6
/** A delivery that can take this long is no longer a moment's delay. */
const SLOW_DELIVERY: Millis = 10_000

/** Whether agents are out of date for most of the time between two changes, or some wait for a slow delivery. */
function isLagging({ params: { changes, latency, pullEvery, way } }: FleetRunState, { agents, right }: Fleet): boolean {
  const meanDelay = latency + (way === 'pull' ? pullEvery / 2 : 0)
  return (changes * meanDelay) / 60_000 >= LAGGING_SHARE || (right < agents && 2 * meanDelay >= SLOW_DELIVERY)
}

/** Says how many agents are in sync under the selected strategy, and what keeps the others behind. */
export function status(run: FleetRunState): FleetStatus {
  const { latest, now, params: values, world } = run
  const strategy = selectedStrategy(values)
  const { way } = values
  const { drifted, outOfSync, workers } = world.fleets[strategy]!
  const agents = world.unacked.length
  const fleet = { right: agents - outOfSync, agents, desired: world.desired.workers, way }
  const loss = latest(...losses[strategy]!)
  const change = latest(controller.changes, controller.unheard)
  if (world.controllerDown) return controllerDown(fleet, latest(controller.crashes))
  if (way === 'watch' && world.stream.some((state) => state !== WATCHING))
    return reconnecting(
      { ...fleet, isBrief: !world.partitioned && values.loss === 0 && values.spread <= BRIEF_WAIT },
      latest(watch.breaks, watch.refused, watch.expired),
    )
  // Polling records no part for a worker's death.
  const death = way === 'pull' ? asStandIn(latest(push.workerDies)) : latest({ push, ack, watch }[way].workerDies)
  const isLosing = values.loss > 0 || (world.partitioned && way !== 'watch')
  const isDying = death !== undefined && values.lifetime > 0 && (way !== 'watch' || values.resyncEvery > 0)
  if (loss && isLosing && !isBehindByDeaths(run)) return losing(fleet, loss)
  if (isDying) return dying(fleet, death)
  const hasDrift = drifted.includes(1)
  const delay = way === 'pull' ? values.pullEvery + 2 * values.latency : 0
  const isUnderway = now <= world.changeArrivesAt + delay && !hasDrift
  if (outOfSync === 0 || isUnderway)
    return delivering(
      { ...fleet, changeRate: values.changes, isLagging: change !== undefined && isLagging(run, fleet) },
      change,
    )
  const missed = hasDrift ? death : latest(...losses[strategy]!, controller.unheard)
  // A restart records no part of its own, but makes the agent poll.
  const cause = listSetbacks(run).every((each) => each === 'restart') ? asStandIn(latest(messages.asks)) : missed
  const reconciles = way === 'pull' || (way === 'watch' && values.resyncEvery > 0)
  const retries = way === 'ack' && world.unacked.some((bits, agent) => bits !== 0 && workers[agent] !== fleet.desired)
  const wait = { push: 0, ack: values.retryEvery, pull: values.pullEvery, watch: values.resyncEvery }[way]
  return reconciles || retries ? repairing({ ...fleet, isBrief: wait <= BRIEF_WAIT }, cause) : drifting(fleet, cause)
}

const { defineEvent, explainCaption } = createExplainers<typeof params, FleetWorld, FleetEvent>()

/** What removes each setback, and what it did to some agents. */
const setbacks: Readonly<Record<Setback, readonly [ActOrSetting<typeof params>, string]>> = {
  loss: [{ setting: 'loss', harmless: 0 }, 'The network lost messages to or from'],
  partition: [{ act: 'cut' }, 'A partition cut off'],
  down: [{ act: 'away' }, 'The controller went down, and could not serve'],
  workerFailure: [{ setting: 'lifetime', harmless: 0 }, 'A worker died on'],
  restart: [{ act: 'restart' }, 'A restart wiped the workers and cache of'],
}

/** Lists the recorded setback of each agent that is out of sync or, under watch, has no stream. */
function listSetbacks({ params: values, world }: FleetRunState): readonly Setback[] {
  const strategy = selectedStrategy(values)
  const isBehind = (agent: number): boolean =>
    world.fleets[strategy]!.workers[agent] !== world.desired.workers ||
    (strategy === WATCH && world.stream[agent] !== WATCHING)
  return world.setbacks[strategy]!.flatMap((setback, agent) => (setback && isBehind(agent) ? setback : []))
}

/** Whether dead workers keep more agents behind than undelivered messages do. */
function isBehindByDeaths(run: FleetRunState): boolean {
  const recorded = listSetbacks(run)
  const count = (...kinds: readonly Setback[]): number => recorded.filter((each) => kinds.includes(each)).length
  return count('workerFailure') > count('loss', 'partition')
}

/** Says how an agent learns the desired state under the selected strategy. */
const describeStrategy = ({ params: { pullEvery, resyncEvery, retryEvery, way } }: FleetRunState): string =>
  ({
    push: 'Push sends each change once, and never compares an agent’s workers with the desired count.',
    ack:
      `The controller resends a command every ${formatDuration(retryEvery)} until it is acknowledged, ` +
      'but never checks the workers.',
    pull: `Each agent polls every ${formatDuration(pullEvery)}, and adjusts its workers to each response that arrives.`,
    watch:
      'An agent hears of changes only while its stream is open, and checks its workers at each event' +
      (resyncEvery > 0 ? ` and every ${formatDuration(resyncEvery)}.` : '.'),
  })[way]

function describeRecovery(recorded: readonly Setback[], { world }: FleetRunState): string | undefined {
  if (recorded.includes('down') && !world.controllerDown) return 'The controller was down, but has since restarted.'
  return recorded.includes('partition') && !world.partitioned ? 'The partition has healed.' : undefined
}

/** Names what set back the agents that are behind now, the most common first. */
function explainFleet(
  _: Fleet,
  { present }: WhyContext<typeof params, FleetWorld, FleetEvent>,
): Reasoning<typeof params> {
  const recorded = listSetbacks(present)
  const count = (setback: Setback): number => recorded.filter((each) => each === setback).length
  const lacksStreams =
    selectedStrategy(present.params) === WATCH && present.world.stream.some((each) => each !== WATCHING)
  const lag = lacksStreams ? 'disconnected or behind' : 'behind'
  const causes = [...new Set(recorded)]
    .sort((a, b) => count(b) - count(a))
    .map((each) => ({
      blames: [setbacks[each][0]],
      text:
        `${setbacks[each][1]} ${formatCount(count(each), 'agents')} ` +
        `that ${pluralize(count(each), 'is', 'are')} still ${lag}.`,
    }))
  return { causes, rule: describeStrategy(present), present: describeRecovery(recorded, present) }
}

/**
 * Loss breaks no open stream, but a lost request to reconnect replaces the setback that did. Replays find which it was.
 */
function explainReconnecting(
  fleet: Fleet,
  context: WhyContext<typeof params, FleetWorld, FleetEvent>,
): Reasoning<typeof params> {
  const { world } = context.present
  const reasoning = explainFleet(fleet, context)
  const delayed = world.setbacks[WATCH]!.filter((each, agent) => each === 'loss' && world.stream[agent] !== WATCHING)
  const [commonest, ...others] = reasoning.causes ?? []
  if (delayed.length === 0 || !commonest?.blames.includes(setbacks.loss[0])) return reasoning
  const blames = (['loss', 'down', 'partition', 'restart'] as const).map((each) => setbacks[each][0])
  const text = `Message loss breaks no open stream, but has kept ${formatCount(delayed.length, 'agents')} from reconnecting.`
  return { ...reasoning, causes: [{ blames, text }, ...others], rule: text }
}

export const explanations = [
  explainCaption(delivering, (_, { present }) => ({ rule: describeStrategy(present) })),
  explainCaption(reconnecting, explainReconnecting),
  explainCaption(repairing, explainFleet),
  ...[controllerDown, losing, dying, drifting].map((kind) => explainCaption(kind, explainFleet)),
  ...losses.map((parts, strategy) =>
    defineEvent(parts, {
      reasoning({ values: { agent } }, { present, world }) {
        const setback = world.setbacks[strategy]![agent]!
        const [blame, action] = setbacks[setback]
        const causes = [{ blames: [blame], text: `${action} agent ${agent + 1}.` }]
        return { causes, present: describeRecovery([setback], present) }
      },
    }),
  ),
]

const eventTexts: Readonly<Record<FleetEvent['type'], string>> = {
  change: 'The desired worker count changed',
  sendOne: 'One change was sent by hand',
  command: 'A command arrived',
  retryTimer: 'A command’s retry timer fired',
  acknowledged: 'An acknowledgement arrived',
  poll: 'An agent’s poll timer fired',
  pollRequest: 'A poll request reached the controller',
  pollResponse: 'An agent received a poll response',
  reconnect: 'An agent tried to open a watch stream',
  watchRequest: 'A watch request reached the controller',
  watchEvent: 'An agent received a watch event',
  retransmit: 'A watch stream’s retransmission timer fired',
  resync: 'An agent reconciled against its cached state',
  workerFailure: 'A worker died',
  agentRestart: 'An agent restarted',
  controllerCrash: 'The controller crashed',
  partition: 'Half of the agents were partitioned from the controller',
  controllerRestart: 'The controller restarted',
  heal: 'The network partition healed',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: FleetEvent): string | undefined => eventTexts[type]
