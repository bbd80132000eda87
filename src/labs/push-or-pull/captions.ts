import { formatCount, formatNumber, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { WATCHING } from '../../engines/reconciliation/watch.ts'
import { ACK, type FleetEvent, type FleetWorld, PULL, PUSH, WATCH } from './model/world.ts'
import type { params } from './params.ts'
import { selectedStrategy } from './probes.ts'

/** The opening words of the caption for each strategy. */
const captionPrefixes = {
  push: 'With push',
  ack: 'With acknowledged push',
  pull: 'With pull',
  watch: 'With watch',
} as const

/** From this rate on, at most a quarter of all round trips succeed. */
const HEAVY_LOSS = 0.5

/** Summarizes how many agents are in sync under the selected strategy. */
export function caption({ now, params: values, world }: RunState<typeof params, FleetWorld>): Caption {
  const { desired, fleets, unacked } = world
  const way = selectedStrategy(values)
  const { outOfSync: count } = fleets[way]!
  const prefix = captionPrefixes[values.way]
  const all = formatCount(unacked.length, 'agents')
  const workers = formatCount(desired.workers, 'workers')
  const inSync = pluralize(unacked.length, '**the agent** runs', `**all ${all}** run`)
  if (count === 0 && world.controllerDown)
    return { tone: 'caution', text: `${prefix}, ${inSync} ${workers}, but the controller is down.` }
  if (count === 0) return { tone: 'fine', text: `${prefix}, ${inSync} ${workers}.` }
  const are = pluralize(count, 'is', 'are')
  const text = `${prefix}, **${formatNumber(count)} of ${all}** ${are} not running the desired ${workers}`
  const isDisturbed = values.loss > 0 || world.partitioned || world.controllerDown
  const disconnected = way === WATCH && world.stream.some((state) => state !== WATCHING)
  if (way !== PULL && now < world.changeArrivesAt && !disconnected)
    return { tone: isDisturbed ? 'caution' : 'idle', text: `${text}. The change is still on its way.` }
  if (way >= PULL && world.controllerDown)
    return { tone: 'caution', text: `${text}. They cannot fetch changes while the controller is down.` }
  if (values.way === 'watch' && values.resyncEvery === 0)
    return {
      tone: 'failed',
      text: `${text}. Without a resync, an agent reconciles only when the stream delivers an event.`,
    }
  if (way >= PULL && values.loss >= HEAVY_LOSS && fleets[PUSH]!.outOfSync < count)
    return {
      tone: 'caution',
      text: `${text}. Most round trips are lost. Push needs none, and its stale agents can match by chance.`,
    }
  if (disconnected) {
    const obstacle = world.partitioned ? ' after the partition' : values.loss > 0 ? ' despite the message loss' : ''
    return { tone: 'caution', text: `${text}. Their streams are broken, so they must reconnect${obstacle}.` }
  }
  if (way >= PULL) return { tone: 'caution', text: `${text}. The next reconciliation will correct this.` }
  const repeats = way === ACK ? unacked.filter((bits) => bits !== 0).length : 0
  if (repeats > 0)
    return { tone: 'caution', text: `${text}. The controller will retry ${formatNumber(repeats)} of its commands.` }
  return { tone: 'failed', text: `${text}, and nothing detects the drift.` }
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
