import { defineFlow } from '../../../machine/flow.ts'

/** Credit-based flow control, in which the producers do not follow the watermarks. */
export const creditFlow = defineFlow({
  title: 'Credit-based flow control',
  direction: 'LR',
  subject: 'Item',
  nodes: {
    check: { label: 'Credit left?', description: 'A producer needs one credit for each item.', shape: 'question' },
    waiting: {
      label: 'Producer waits',
      description: 'The producer sends nothing until credit arrives.',
      shape: 'end',
      tone: 'caution',
    },
    queue: { label: 'Queue', description: 'Holds the items that were sent against credit.', shape: 'cell' },
    consumer: {
      label: 'Consumer',
      outcome: 'Taken by the consumer',
      description: 'Processes items and requests more.',
      shape: 'step',
      tone: 'fine',
      endsStep: true,
    },
  },
  each: { quiet: true, numbers: ['item'] },
  edges: {
    spends: {
      from: 'check',
      to: 'queue',
      label: 'yes',
      description: 'The producer spends one credit and sends an item.',
      reason: 'Its producer had credit, so it was sent and queued',
    },
    runsOut: {
      from: 'check',
      to: 'waiting',
      label: 'no',
      description: 'The producer has spent its last credit.',
      reason: 'Its producer spent its last credit on it, and must wait for more',
      tone: 'caution',
    },
    takes: {
      from: 'queue',
      to: 'consumer',
      description: 'A consumer takes the oldest item.',
      reason: 'It was sent against credit, and a consumer has now taken it',
    },
    grants: {
      from: 'consumer',
      to: 'check',
      label: 'grant credit',
      description: 'Enough items are finished, so the consumer requests more.',
    },
  },
})
