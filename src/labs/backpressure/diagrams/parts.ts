import { inboundFlow } from '../../../engines/backpressure/chain/inbound-flow.ts'
import { outboundFlow } from '../../../engines/backpressure/chain/outbound-flow.ts'
import { codelMachine } from '../../../engines/backpressure/codel-machine.ts'
import { queueMachine } from '../../../engines/backpressure/machine.ts'
import { defineFlow } from '../../../machine/flow.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { creditFlow } from './credit-flow.ts'
import { itemEdges } from './item-edges.ts'
import { pressureNodes } from './pressure-nodes.ts'
import { signalEdges } from './signal-edges.ts'

const producerColumn = ['first', 'second', 'third', 'others']
/** Items and signals form one clockwise loop. */
const loopRows = ['signal producers queue', '. green', '. yellow level']

/** Items go from the producers through the queue to the consumers, signals the other way. */
const pressureFlow = defineFlow({
  title: 'Item flow and backpressure signals',
  rows: {
    wide: [
      'unheard producers queue consumer done',
      'signal green',
      '. yellow level',
      '. red . outside',
      '. . lost',
      ...producerColumn,
    ],
    tall: ['unheard done consumer', ...loopRows, '. red . outside', '. lost', ...producerColumn],
    narrow: ['done consumer', 'unheard', ...loopRows, 'red . outside', '. lost', ...producerColumn],
  },
  subject: 'Item',
  outcomes: ['done', 'lost'],
  groups: { producers: { label: 'Producers' } },
  nodes: pressureNodes,
  edges: { ...itemEdges, ...signalEdges },
})

export const partRegistry = createPartRegistry({
  machine: queueMachine,
  flow: pressureFlow,
  codel: codelMachine,
  outbound: outboundFlow,
  inbound: inboundFlow,
  credit: creditFlow,
})
