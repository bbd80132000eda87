import { formatCount, formatNumber } from '../../../base/units.ts'
import * as swim from '../../../engines/gossip/message-pool.ts'
import { type InterceptEvent, intercept, type MessageReader } from '../../../kits/interception.ts'
import type { TracedMessage } from '../../../kits/tracing.ts'
import { loseMessage } from './dissemination.ts'
import type { GossipEvent } from './events.ts'
import { markFault } from './faults.ts'
import { messageCodes } from './message-kinds.ts'
import type { GossipContext, GossipWorld } from './world.ts'

type Describe = (detail: number) => string

const withUpdates =
  (purpose: string): Describe =>
  (count) =>
    `It ${purpose}, and carries ${count === 0 ? 'no membership updates' : formatCount(count, 'membership updates')}.`

/** The name of each kind of message, and what it says given its rumor, member or number of piggybacked updates. */
const texts: Readonly<Record<number, readonly [string, Describe]>> = {
  [swim.PING]: ['ping', withUpdates('asks for an ack')],
  [swim.ACK]: ['ack', withUpdates('confirms that the probed node is alive')],
  [swim.PING_REQUEST]: ['ping-req', withUpdates('asks for an indirect probe')],
  [swim.NACK]: ['nack', withUpdates('reports that an indirect probe got no ack')],
  [swim.GOSSIP_MESSAGE]: ['gossip message', withUpdates('needs no response')],
  [swim.PUSH_PULL]: ['push/pull sync', () => 'It exchanges the full membership lists.'],
  [swim.STREAM_PING]: ['TCP ping', withUpdates('asks for an ack')],
  [swim.STREAM_ACK]: ['TCP ack', withUpdates('confirms that the probed node is alive')],
  [messageCodes.tell]: ['rumor', (rumor) => `It carries rumor ${formatNumber(rumor)}.`],
  [messageCodes.ask]: ['pull request', () => 'It asks for any rumor that the receiver is spreading.'],
  [messageCodes.reply]: ['feedback', (rumor) => `It says whether rumor ${formatNumber(rumor)} was new to the sender.`],
  [messageCodes.offer]: [
    'anti-entropy request',
    (rumor) => `It says whether the sender has rumor ${formatNumber(rumor)}.`,
  ],
  [messageCodes.return]: ['anti-entropy response', (rumor) => `It carries rumor ${formatNumber(rumor)}.`],
  [messageCodes.pulse]: ['heartbeat', () => 'It says that the sender is alive.'],
  [messageCodes.announcement]: ['membership update', (member) => `It says that n${member} is dead or has left.`],
}

export const messageReader: MessageReader = {
  read({ about, detail, from, to }) {
    const [kind, tell] = texts[about]!
    return { kind, sender: `n${from}`, receiver: `n${to}`, content: tell(detail) }
  },
  // A message's traced kind is how it is drawn, which depends on its receiver.
  kindOf: ({ about }) => about,
}

function delivers(world: GossipWorld, event: GossipEvent, { about, detail, from, to }: TracedMessage): boolean {
  if (!('from' in event && 'node' in event) || event.from !== from || event.node !== to) return false
  if (event.type !== 'mail')
    return messageCodes[event.type] === about && (!('rumor' in event) || event.rumor === detail)
  const { count, kind } = world.swim!.messages
  return kind[event.slot] === about && count[event.slot] === detail
}

export function interceptMessage(world: GossipWorld, event: InterceptEvent, ctx: GossipContext): void {
  const protocol = {
    ...messageReader,
    delivers: (pending: GossipEvent, message: TracedMessage) => delivers(world, pending, message),
  }
  const dropped = intercept(world.replicas.messages, world.interceptions, protocol, event, ctx)
  if (world.interceptions.at(-1)?.message)
    markFault(world.stats.faults, 'intercepted', event.address.from, event.address.to)
  if (dropped?.type === 'mail') swim.releaseCopy(world.swim!.messages, dropped.slot)
  if (dropped?.type === 'tell') loseMessage(world, dropped, ctx, 'intercepted')
}
