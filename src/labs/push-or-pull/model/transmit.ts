import { canReach, type NetworkConfig, sendDatagram } from '../../../kits/network.ts'
import type { FleetParams } from '../params.ts'
import { agentsPerLink, logMessage } from './message-log.ts'
import { type FleetContext, type FleetEvent, type FleetWorld, strategies, WATCH } from './world.ts'

const linkConfig = ({ latency, loss }: FleetParams): NetworkConfig => ({
  latencyDistribution: 'constant',
  latency,
  latencyVariation: 1,
  jitter: 0,
  loss,
  duplication: 0,
})

/** Sends a message between an agent and the controller. Schedules `event` and returns true unless it is lost. */
export function transmit(
  world: FleetWorld,
  strategy: number,
  agent: number,
  toController: boolean,
  event: FleetEvent,
  ctx: FleetContext,
): boolean {
  const node = world.network.nodes - 1
  const [from, to] = toController ? [agent, node] : [node, agent]
  world.fleets[strategy]!.messages += 1
  const arrives = sendDatagram(world.network, linkConfig(ctx.params), from, to, ctx.random[strategies[strategy]!]) > 0
  // A watch stream delivers in order, even if the latency setting changes.
  const due = Math.max(ctx.now + ctx.params.latency, strategy === WATCH ? world.lastDeliveryAt[agent]! : 0)
  if (strategy === WATCH && arrives) world.lastDeliveryAt[agent] = due
  if (arrives) ctx.at(due, event)
  else world.setbacks[strategy]![agent] = canReach(world.network, from, to) ? 'loss' : 'partition'
  const link = agent / agentsPerLink(node)
  if (Number.isInteger(link))
    logMessage(
      world.messageLogs[strategy]!,
      link,
      'desiredWorkers' in event ? event.desiredWorkers : 0,
      !arrives,
      ctx.now,
    )
  return arrives
}
