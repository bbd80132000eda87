import type { Millis } from '../../../base/units.ts'
import { deliverMessage } from '../../../engines/gossip/delivery.ts'
import { startNode } from '../../../engines/gossip/lifecycle.ts'
import { setCopiesInFlight, usesTcp } from '../../../engines/gossip/message-pool.ts'
import { handleTimer } from '../../../engines/gossip/protocol.ts'
import { createSwim, type Swim } from '../../../engines/gossip/swim.ts'
import type { SwimConfig } from '../../../engines/gossip/swim-config.ts'
import { createNetwork, type Network, type NetworkConfig, sendDatagram, sendReliable } from '../../../kits/network.ts'
import { EventQueue } from '../../../sim/event-queue.ts'
import { exp, log } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'

/** A message delivery, timer or external action. */
type ClusterEvent =
  | { readonly slot: number }
  | { readonly kind: number; readonly node: number; readonly about: number; readonly generation: number }
  | { readonly act: (group: SwimCluster) => void }

/** Standalone SWIM simulation for theory measurements and protocol tests. */
export interface SwimCluster {
  readonly swim: Swim
  readonly network: Network
  readonly config: SwimConfig
  links: NetworkConfig
  readonly random: Random
  readonly queue: EventQueue<ClusterEvent>
  now: Millis
  events: number
  /** Called after each engine call, before the outbox is cleared. */
  watch?: (group: SwimCluster) => void
}

export const math = { log, exp }

/** Creates a cluster with `members` running nodes and capacity for `nodes`. */
export function createCluster(
  config: SwimConfig,
  links: NetworkConfig,
  members: number,
  random: Random,
  nodes = members,
): SwimCluster {
  const swim = createSwim(nodes, members, config, math, random)
  const group: SwimCluster = {
    swim,
    network: createNetwork(nodes),
    config,
    links,
    random,
    queue: new EventQueue(),
    now: 0,
    events: 0,
  }
  for (let node = 0; node < members; node += 1) {
    startNode(swim, config, node, 0, random)
    flushOutbox(group)
  }
  return group
}

/** Processes all events up to and including `until`. */
export function runCluster(group: SwimCluster, until: Millis): void {
  const { swim, config, queue, random } = group
  while (queue.next <= until) {
    group.now = queue.next
    const due = queue.pop()
    group.events += 1
    if ('slot' in due) deliverMessage(swim, config, due.slot, group.now)
    else if ('act' in due) due.act(group)
    else handleTimer(swim, config, due.kind, due.node, due.about, due.generation, group.now, random)
    if (!('act' in due)) flushOutbox(group)
  }
  group.now = until
}

/** Sends the messages and schedules the timers produced by the last engine call. */
export function flushOutbox(group: SwimCluster): void {
  const { swim, queue, now, network, links, random } = group
  const { out, messages } = swim
  for (let i = 0; i < out.timers; i += 1) {
    queue.push(
      out.due[i] as number,
      {
        kind: out.kind[i] as number,
        node: out.node[i] as number,
        about: out.about[i] as number,
        generation: out.generation[i] as number,
      },
      0,
    )
  }
  for (let i = 0; i < out.messages; i += 1) {
    const slot = out.message[i] as number
    const from = messages.from[slot] as number
    const to = messages.to[slot] as number
    const copies = (usesTcp(messages.kind[slot] as number) ? sendReliable : sendDatagram)(
      network,
      links,
      from,
      to,
      random,
    )
    setCopiesInFlight(messages, slot, copies)
    for (let copy = 0; copy < copies; copy += 1) queue.push(now + (network.delays[copy] as number), { slot }, 0)
  }
  group.watch?.(group)
}
