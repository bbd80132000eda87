import { formatDuration, formatNumber } from '../../../base/units.ts'
import { type InterceptEvent, intercept, type MessageReader } from '../../../kits/interception.ts'
import type { TracedMessage } from '../../../kits/tracing.ts'
import type { LockParams } from '../params/index.ts'
import type { LockEvent } from './events.ts'
import { ACQUIRE, EXTEND, EXTENDED, GRANT, HANDOFF, messageNouns, RETRY } from './message-kinds.ts'
import { recordMessageFault } from './obstacles.ts'
import { countServers, FIRST_TOKEN, type LockContext, type LockWorld, tracedClient } from './world.ts'

const kindsWithTtl = [ACQUIRE, RETRY, GRANT, HANDOFF, EXTEND, EXTENDED]

/** The network's nodes are the clients, then the service's nodes, then the storage. */
export function createMessageReader(clients: number, servers: number, service: LockParams['service']): MessageReader {
  const nameNode = (node: number): string => {
    if (node < clients) return `client ${node + 1}`
    if (node === clients + servers) return 'the storage'
    if (service === 'election') return 'the API server'
    return servers > 1 ? `node ${node - clients + 1}` : 'the lock service'
  }
  return {
    read({ about, detail, from, kind, to }) {
      const token = about >= FIRST_TOKEN ? `token ${formatNumber(about)}` : 'no token'
      const ttl = kindsWithTtl.includes(kind) && detail > 0 ? `a TTL of ${formatDuration(detail)} and ` : ''
      return {
        kind: messageNouns[kind]!,
        sender: nameNode(from),
        receiver: nameNode(to),
        content: `It carries ${ttl}${token}.`,
      }
    },
  }
}

export function interceptMessage(world: LockWorld, event: InterceptEvent, ctx: LockContext): void {
  const protocol = {
    ...createMessageReader(world.actors.length, countServers(world), ctx.params.service),
    delivers: (pending: LockEvent, { number }: TracedMessage) => pending.type === 'deliver' && pending.trace === number,
  }
  const dropped = intercept(world.tracing, world.interceptions, protocol, event, ctx)
  const { from, kind, to } = event.address
  // Clients have the lowest addresses.
  const actor = world.actors[Math.min(from, to)]
  if (actor && world.interceptions.at(-1)?.message) recordMessageFault(actor.obstacles, kind, event.delay, ctx.now)
  if (dropped?.type === 'deliver' && dropped.client === tracedClient(world, ctx.params))
    world.tracking.lost[dropped.kind] = 1
}
