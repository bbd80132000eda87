import { formatCount, formatDuration, formatNumber, formatQuantity, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import { type CaptionTone, defineCaption, type Inquiry } from '../../contract/caption.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { WATCHING } from '../../engines/reconciliation/watch.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { FleetEvent, FleetWorld } from './model/world.ts'
import type { params } from './params.ts'
import { selectedStrategy } from './probes.ts'

type FleetRunState = RunState<typeof params, FleetWorld>

const { ack, controller, push, reconcile, watch } = partRegistry.parts

/** The opening words of the caption for each strategy. */
const captionPrefixes = {
  push: 'With push',
  ack: 'With acknowledged push',
  pull: 'With pull',
  watch: 'With watch',
} as const

/** The parts that show a lost message, by strategy. */
const losses = [[push.lost], [ack.lost, ack.ackLost], [reconcile.pollLost], [watch.breaks, watch.refused]] as const

type Fleet = Numbers<'right' | 'agents' | 'desired'> & { readonly way: keyof typeof captionPrefixes }

/** Agents fall behind and catch up faster than a sentence can be read, so only its figures change. */
const describeFleet = ({ right, agents, desired, way }: Fleet): string =>
  `${captionPrefixes[way]}, **${formatNumber(right)} of ` +
  `${formatCount(agents, 'agents')}** ${pluralize(right, 'runs', 'run')} the desired ` +
  `${formatCount(desired, 'workers')}.`

/** Declares the caption of a lasting condition. `behind` is its tone while any agent is out of sync. */
const defineCondition = (
  kind: string,
  inSync: CaptionTone,
  behind: CaptionTone,
  explain: (way: Fleet['way']) => string,
) =>
  defineCaption(
    kind,
    ({ right, agents }) => (right === agents ? inSync : behind),
    (fleet: Fleet) => `${describeFleet(fleet)} ${explain(fleet.way)}`,
  )

/** The rate explains why the figures keep moving in a healthy run. */
const delivering = defineCaption(
  'delivering',
  ({ right, agents }) => (right === agents ? 'fine' : 'idle'),
  (fleet: Fleet & Numbers<'changeRate'>) => {
    const delivery = fleet.way === 'pull' ? 'each agent at its next poll' : 'them after the network latency'
    const change =
      fleet.changeRate > 0
        ? `That count changes about ${formatCount(fleet.changeRate, 'times')} a minute, and a change`
        : 'A change'
    return `${describeFleet(fleet)} ${change} reaches ${delivery}.`
  },
)

const controllerDown = defineCondition(
  'controllerDown',
  'caution',
  'failed',
  () => 'The controller is down, so no change reaches them.',
)

const LOSS_EFFECTS: Readonly<Record<Fleet['way'], string>> = {
  push: 'Commands are being lost, and nothing sends them again.',
  ack: 'Messages are being lost, so the controller retries each command until it is acknowledged.',
  pull: 'Messages are being lost, so an agent catches up only when a poll and its response both arrive.',
  watch: 'Lost messages break the streams, so agents must reconnect to catch up.',
}

const losing = defineCaption(
  'losing',
  ({ right, agents, way }) => (right < agents && (way === 'push' || 2 * right < agents) ? 'failed' : 'caution'),
  (fleet: Fleet) => `${describeFleet(fleet)} ${LOSS_EFFECTS[fleet.way]}`,
)

const reconnecting = defineCondition(
  'reconnecting',
  'caution',
  'caution',
  () => 'Some streams are broken, so those agents must reconnect.',
)

const drifting = defineCondition('drifting', 'caution', 'failed', (way) =>
  way === 'watch'
    ? 'Without a resync, an agent reconciles only when the stream delivers an event.'
    : 'Nothing detects the drift of the others.',
)

const repairing = defineCondition('repairing', 'caution', 'caution', (way) =>
  way === 'ack'
    ? 'The controller retries its unacknowledged commands.'
    : 'The next reconciliation will correct the others.',
)

/** Says how many agents are in sync under the selected strategy, and what keeps the others behind. */
export function caption({ latest, now, params: values, world }: FleetRunState): Caption {
  const strategy = selectedStrategy(values)
  const { way } = values
  const { drifted, outOfSync } = world.fleets[strategy]!
  const agents = world.unacked.length
  const fleet = { right: agents - outOfSync, agents, desired: world.desired.workers, way }
  const loss = latest(...losses[strategy]!)
  const change = latest(controller.changes, controller.unheard)
  if (world.controllerDown) return controllerDown(fleet, latest(controller.crashes))
  if (loss && (values.loss > 0 || world.partitioned)) return losing(fleet, loss)
  if (way === 'watch' && world.stream.some((state) => state !== WATCHING))
    return reconnecting(fleet, latest(watch.breaks, watch.refused, watch.expired))
  const hasDrift = drifted.includes(1)
  const delay = way === 'pull' ? values.pullEvery + 2 * values.latency : 0
  const isUnderway = now <= world.changeArrivesAt + delay && !hasDrift
  if (outOfSync === 0 || isUnderway) return delivering({ ...fleet, changeRate: values.changes }, change)
  const cause = hasDrift ? latest(push.workerDies) : latest(...losses[strategy]!, controller.unheard)
  const reconciles = way === 'pull' || (way === 'watch' && values.resyncEvery > 0)
  const retries = way === 'ack' && world.unacked.some((bits) => bits !== 0)
  return reconciles || retries ? repairing(fleet, cause) : drifting(fleet, cause)
}

/** Tells what became of a change or a worker, and what the selected strategy does about it. */
export function account({
  occurrence,
  params: values,
  world,
}: Inquiry<typeof params, FleetWorld, FleetEvent>): string | undefined {
  const { way, latency, pullEvery, resyncEvery, retryEvery } = values
  const agent = `agent ${(occurrence?.values['agent'] ?? 0) + 1}`
  const network = world.controllerDown
    ? 'The controller is down'
    : world.partitioned
      ? 'A partition cuts off half of the agents'
      : `The network loses ${formatQuantity(values.loss, 'share')} of all messages`
  const repair = {
    push: 'Push never compares the actual state with the desired one, so only a later command can correct it.',
    ack: 'Acknowledgements cover only commands, so only a later command can correct it.',
    pull: `The agent compares its workers with the desired count at every poll, ${formatDuration(pullEvery)} apart.`,
    watch:
      resyncEvery > 0
        ? `The agent checks its workers at each event, and every ${formatDuration(resyncEvery)}.`
        : 'Without a resync, the agent checks its workers only at the next event.',
  }[way]
  switch (occurrence?.part) {
    case controller.changes:
      return (
        `The desired count changed to ${world.desired.workers}. ` +
        (way === 'pull'
          ? `Each agent polls for it every ${formatDuration(pullEvery)}.`
          : `The controller sent it to every agent, which takes ${formatDuration(latency)}.`)
      )
    case controller.crashes:
      return (
        'The controller crashed, which broke every watch stream and dropped its pending retries. ' +
        'Agents keep their workers, but hear of no change until it restarts.'
      )
    case controller.unheard:
      return `The desired count changed while the controller was down, so no command was sent. ${repair}`
    case push.workerDies:
    case ack.workerDies:
      return `A worker of ${agent} died, which the controller does not hear of. ${repair}`
    case push.lost:
      return (
        `${network}, and the command to ${agent} did not arrive. ` +
        'Push sends each command once, so the agent stays as it is until a later one arrives.'
      )
    case ack.lost:
    case ack.ackLost:
      return (
        `${network}, and no acknowledgement came from ${agent}. ` +
        `The controller sends the command again every ${formatDuration(retryEvery)}.`
      )
    case reconcile.pollLost:
      return (
        `${network}, and a poll of ${agent} got no response. ` +
        `It keeps its workers, and polls again after ${formatDuration(pullEvery)}.`
      )
    case watch.breaks:
    case watch.refused:
      return (
        `${network}, ` +
        `so ${agent} ` +
        `${occurrence?.part === watch.breaks ? 'lost its watch stream' : 'could not reopen its watch stream'}. ` +
        'It misses every change until both a watch request and the first event get through.'
      )
    case undefined:
      return world.disturbedAt > 0 ? `No change has been sent yet. ${repair}` : 'The desired count has not changed yet.'
    default:
      return undefined
  }
}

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
