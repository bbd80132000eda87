import { defineFlow } from '../../machine/flow.ts'

const dropped = (label: string, description: string) =>
  ({ to: 'drop', label, description, tone: 'failed', decides: true }) as const

/** A packet's path through the router onto the link. Each optional stage has a bypass edge. */
export const packetFlow = defineFlow({
  title: 'Packet path',
  subject: 'Packet',
  nodes: {
    arrival: { label: 'Packet', shape: 'start', description: 'A packet reaches the router.' },
    meter: {
      label: 'Within<br/>its limit?',
      shape: 'question',
      description: 'A token bucket limits this type of traffic.',
    },
    queue: { label: 'Queue', shape: 'step', description: 'The packet waits in the queue for its traffic class.' },
    turn: { label: 'Scheduler', shape: 'question', description: 'The scheduler chooses the next packet.' },
    bucket: { label: 'Tokens?', shape: 'question', description: 'The shaper limits the total sending rate.' },
    modem: {
      label: 'Modem<br/>queue',
      shape: 'step',
      description: 'A single FIFO queue that ignores the router’s traffic classes.',
    },
    line: {
      label: 'Link',
      outcome: 'Sent on the link',
      shape: 'end',
      tone: 'fine',
      description: 'The link transmits one packet at a time.',
    },
    drop: { label: 'Dropped', shape: 'end', tone: 'failed', description: 'The packet never arrives.' },
  },
  each: {
    quiet: true,
    numbers: ['packet', 'bytes', 'waited:ms'],
    rule: 'packet {packet}, {bytes} bytes, after {waited}',
    reason: 'It has {bytes} bytes, and has been in the router for {waited}.',
  },
  edges: {
    metered: { from: 'arrival', to: 'meter', description: 'The packet’s traffic type has a rate limit.' },
    unmetered: { from: 'arrival', to: 'queue', description: 'The packet’s traffic type has no rate limit.' },
    conforms: {
      from: 'meter',
      to: 'queue',
      label: 'yes',
      description: 'The bucket has enough tokens, either immediately or after a delay.',
    },
    chosen: {
      from: 'queue',
      to: 'turn',
      label: 'selected<br/>packet',
      description: 'The scheduler selects the packet from the head of its queue.',
    },
    shaped: { from: 'turn', to: 'bucket', description: 'The packet needs a token for each of its bytes.' },
    held: {
      from: 'bucket',
      to: 'turn',
      label: 'no',
      description: 'The packet waits for more tokens and blocks the packets behind it.',
    },
    shapedToModem: {
      from: 'bucket',
      to: 'modem',
      label: 'yes',
      description: 'The shaper hands the packet to the modem.',
    },
    shapedToLine: {
      from: 'bucket',
      to: 'line',
      label: 'yes',
      description: 'The shaper releases the packet onto the link.',
    },
    toModem: { from: 'turn', to: 'modem', description: 'The router forwards the packet to the modem immediately.' },
    toLine: { from: 'turn', to: 'line', description: 'The link is idle and starts transmitting the packet.' },
    fromModem: { from: 'modem', to: 'line', description: 'The modem sends its oldest packet.', decides: true },
    overLimit: {
      from: 'meter',
      ...dropped('no', 'The packet exceeds its traffic type’s rate limit and cannot be queued.'),
      reason: 'Its type’s bucket did not have tokens for its {bytes} bytes.',
    },
    full: {
      from: 'queue',
      ...dropped('full', 'The queue is full.'),
      reason: 'Its queue had no room for another packet.',
    },
    late: { from: 'turn', ...dropped('CoDel', 'CoDel drops the packet, so that its sender slows down.') },
    modemFull: { from: 'modem', ...dropped('full', 'The modem queue is full.') },
    lost: { from: 'line', ...dropped('lost', 'The packet was transmitted but lost elsewhere in the network.') },
  },
})

export type PacketEdge = (typeof packetFlow.partNames)[number]
