import { defineFlow, type FlowEdge } from '../../../machine/flow.ts'
import { overloaded, pressureOff, pressureOn, rejectionNodes, tooMany, transfer } from './flow-parts.ts'

const edges = {
  sends: {
    from: 'client',
    to: 'application',
    description: 'A client’s request enters the application buffer.',
    ...transfer,
    quiet: true,
  },
  toTcp: {
    from: 'application',
    to: 'tcp',
    description: 'The application writes to its socket.',
    ...transfer,
    quiet: true,
  },
  toOs: { from: 'tcp', to: 'os', description: 'TCP hands segments to the OS.', ...transfer, quiet: true },
  leaves: {
    from: 'os',
    to: 'network',
    description: 'The network transmits an item.',
    reason: 'The network transmitted it, which leaves {size} in the OS buffer',
    ...transfer,
    quiet: true,
  },
  osSignals: {
    from: 'os',
    to: 'tcp',
    label: 'wait',
    description: 'The OS buffer exceeds its high watermark, so TCP pauses.',
    ...pressureOn,
    message: 'OS buffer is {fill} full: TCP paused',
  },
  osEases: {
    from: 'os',
    to: 'tcp',
    label: 'resume',
    description: 'The OS buffer falls below its low watermark, so TCP resumes.',
    ...pressureOff,
    message: 'OS buffer is {fill} full: TCP resumed',
  },
  tcpSignals: {
    from: 'tcp',
    to: 'application',
    label: 'wait',
    description: 'The TCP buffer exceeds its high watermark, so writes block.',
    ...pressureOn,
    message: 'TCP buffer is {fill} full: writes blocked',
  },
  tcpEases: {
    from: 'tcp',
    to: 'application',
    label: 'resume',
    description: 'The TCP buffer falls below its low watermark, so writes resume.',
    ...pressureOff,
    message: 'TCP buffer is {fill} full: writes resumed',
  },
  slowsDown: {
    from: 'application',
    to: 'client',
    label: 'slow down',
    description: 'The application buffer exceeds its high watermark, so clients must wait.',
    ...pressureOn,
    message: 'Application buffer is {fill} full: clients must wait',
  },
  speedsUp: {
    from: 'application',
    to: 'client',
    label: 'resume',
    description: 'The application buffer falls below its low watermark, so clients may resume.',
    ...pressureOff,
    message: 'Application buffer is {fill} full: clients may resume',
  },
  tooMany: {
    ...tooMany,
    description: 'The client has reached its limit of buffered items and gets a 429 with Retry-After.',
  },
  overloaded: {
    ...overloaded,
    description: 'The application is overloaded and returns 503 with Retry-After to any client.',
  },
} as const satisfies Readonly<Record<string, FlowEdge<string>>>

/** Sending side: a slow network fills the OS buffer first, and backpressure propagates to the clients. */
export const outboundFlow = defineFlow({
  title: 'Sending side: backpressure from the OS to the clients',
  rows: {
    tall: ['application . . tcp . . os', '.', '.', 'client . . . . . network'],
    folded: ['application tcp os', 'client . network'],
  },
  subject: 'Item',
  groups: { answers: { label: 'Responses' } },
  nodes: {
    client: {
      label: 'Clients',
      description: 'Clients send requests and may slow down under backpressure.',
      shape: 'start',
    },
    application: {
      label: 'Application<br/>buffer',
      description: 'Data that the application has not written yet.',
      shape: 'cell',
    },
    tcp: { label: 'TCP<br/>send buffer', description: 'Data written to the socket but not yet sent.', shape: 'cell' },
    os: { label: 'OS<br/>buffer', description: 'Data waiting for the network card.', shape: 'cell' },
    network: {
      label: 'Network',
      outcome: 'Sent on the network',
      description: 'The network transmits at a limited rate.',
      shape: 'end',
    },
    ...rejectionNodes,
  },
  edges,
})

/** A transfer or backpressure signal on the sending side. */
export type OutboundEdge = keyof typeof edges
