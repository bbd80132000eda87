import { defineFlow, type FlowEdge } from '../../../machine/flow.ts'
import { overloaded, pressureOff, pressureOn, rejectionNodes, tooMany, transfer } from './flow-parts.ts'

const edges = {
  arrives: { from: 'client', to: 'os', description: 'A client’s request arrives.', ...transfer, quiet: true },
  toTcp: {
    from: 'os',
    to: 'tcp',
    description: 'The OS moves the request to the socket buffer.',
    ...transfer,
    quiet: true,
  },
  toApplication: {
    from: 'tcp',
    to: 'application',
    description: 'The application reads from its socket.',
    ...transfer,
    quiet: true,
  },
  leaves: {
    from: 'application',
    to: 'workers',
    description: 'A worker takes a request.',
    reason: 'A worker took it, which leaves {size} in the buffer',
    ...transfer,
    quiet: true,
  },
  applicationSignals: {
    from: 'application',
    to: 'tcp',
    label: 'pause reads',
    description: 'The application buffer exceeds its high watermark, so the application stops reading.',
    ...pressureOn,
    message: 'Application buffer is {fill} full: reads paused',
  },
  applicationEases: {
    from: 'application',
    to: 'tcp',
    label: 'resume reads',
    description: 'The application buffer falls below its low watermark, so reading resumes.',
    ...pressureOff,
    message: 'Application buffer is {fill} full: reads resumed',
  },
  window: {
    from: 'tcp',
    to: 'client',
    label: 'window closes',
    description: 'The socket buffer exceeds its high watermark, so the TCP window closes.',
    ...pressureOn,
    message: 'Socket buffer is {fill} full: TCP window closed',
  },
  windowOpens: {
    from: 'tcp',
    to: 'client',
    label: 'window opens',
    description: 'The socket buffer falls below its low watermark, so the TCP window reopens.',
    ...pressureOff,
    message: 'Socket buffer is {fill} full: TCP window reopened',
  },
  osSignals: {
    from: 'os',
    to: 'client',
    label: 'nearly full',
    description: 'The OS buffer fills with data that was sent before the window closed, or that ignores the window.',
    ...pressureOn,
    message: 'OS buffer is {fill} full: any overflow will be dropped',
  },
  osEases: {
    from: 'os',
    to: 'client',
    label: 'drained',
    description: 'The OS buffer falls below its low watermark.',
    ...pressureOff,
    message: 'OS buffer is {fill} full: below the low watermark',
  },
  loses: {
    from: 'os',
    to: 'lost',
    label: 'full',
    description: 'The OS buffer is full, so the request is dropped without a response.',
    reason: 'The OS buffer holds {size}, and its capacity is {capacity}',
    decides: true,
    numbers: ['item', 'size', 'capacity'],
    rule: 'size {size} ≥ capacity {capacity}',
    tone: 'failed',
    quiet: true,
  },
  tooMany: {
    ...tooMany,
    description: 'The client has reached its limit of buffered requests, so the application returns 429.',
  },
  overloaded: { ...overloaded, description: 'The application is overloaded and returns 503 to any client.' },
} as const satisfies Readonly<Record<string, FlowEdge<string>>>

/** Receiving side: slow workers fill the application buffer, and backpressure reaches the peer through TCP. */
export const inboundFlow = defineFlow({
  title: 'Receiving side: backpressure from the application through TCP to the peer',
  subject: 'Item',
  rows: { tall: ['. client', 'lost os', '. tcp', 'answers application workers'], narrow: [] },
  groups: { answers: { label: 'Responses' } },
  nodes: {
    client: {
      label: 'Clients',
      description: 'Well-behaved clients send only while the TCP window is open.',
      shape: 'start',
    },
    os: { label: 'OS<br/>buffer', description: 'Data received by the network card.', shape: 'cell' },
    tcp: { label: 'TCP<br/>receive buffer', description: 'Data that the application has not read yet.', shape: 'cell' },
    application: {
      label: 'Application<br/>buffer',
      description: 'Requests waiting for a worker.',
      shape: 'cell',
    },
    workers: {
      label: 'Workers',
      outcome: 'Passed to the workers',
      description: 'Workers process requests at a limited rate.',
      shape: 'end',
    },
    ...rejectionNodes,
    lost: {
      label: 'Lost',
      description: 'No response is sent. The client can only time out.',
      shape: 'end',
      tone: 'failed',
    },
  },
  edges,
})

/** A transfer or backpressure signal on the receiving side. */
export type InboundEdge = keyof typeof edges
