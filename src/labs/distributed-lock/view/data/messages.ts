import type { Millis } from '../../../../base/units.ts'
import { DUPLICATE, isLost, messagesBetween, RECEIVER_DOWN } from '../../../../kits/tracing.ts'
import { messageLabels } from '../../model/message-kinds.ts'
import { clientNode, countServers, type LockWorld, storageNode, tracedClient } from '../../model/world.ts'
import type { LockParams } from '../../params/index.ts'

/** A message between two lifelines of the sequence chart. */
export interface ChartMessage {
  readonly number: number
  readonly from: number
  readonly to: number
  readonly label: string
  readonly sentAt: Millis
  readonly arrivesAt: Millis
  readonly fate: 'inFlight' | 'arrived' | 'lost'
  readonly copy: boolean
}

/** One client's recent messages to and from the lock service and storage. */
export interface MessageChart {
  readonly now: Millis
  readonly client: number
  /** Lifeline labels, from left to right. */
  readonly lines: readonly string[]
  readonly messages: readonly ChartMessage[]
}

/** The maximum number of messages in the chart. */
const MAX_MESSAGES = 14

/** Collects the recent messages sent or received by the traced client. */
export function readMessages(world: LockWorld, params: LockParams, now: Millis): MessageChart {
  const client = tracedClient(world, params)
  const servers = countServers(world)
  const own = clientNode(client)
  const storage = storageNode(world)
  const first = world.actors.length
  const lineOf = (node: number): number => (node === own ? 0 : node === storage ? servers + 1 : node - first + 1)
  const concerns = (node: number): boolean => node === own || node >= first
  const messages = messagesBetween(world.tracing, 0, now)
    .filter(({ from, to }) => concerns(from) && concerns(to) && (from === own || to === own))
    .slice(-MAX_MESSAGES)
    .map(
      ({ number, from, to, kind, about, sentAt, arrivesAt, fate }): ChartMessage => ({
        number,
        from: lineOf(from),
        to: lineOf(to),
        label: about >= 100 ? `${messageLabels[kind]} ${about}` : (messageLabels[kind] ?? ''),
        sentAt,
        arrivesAt,
        fate: isLost(fate) || fate === RECEIVER_DOWN ? 'lost' : arrivesAt > now ? 'inFlight' : 'arrived',
        copy: fate === DUPLICATE,
      }),
    )
  const nodes = Array.from({ length: servers }, (_, n) => (servers > 1 ? `Node ${n + 1}` : 'Lock service'))
  return { now, client, lines: [`Client ${client}`, ...nodes, 'Storage'], messages }
}
