import { defineMachine } from '../../machine/machine.ts'

/**
 * Backpressure states of a bounded queue. A depth change that crosses several thresholds takes every transition in
 * between.
 */
export const queueMachine = defineMachine({
  title: 'Backpressure',
  rows: { folded: ['accepting', '.', 'pressuring . rejecting'] },
  initial: 'accepting',
  states: {
    accepting: {
      label: 'Accepting',
      description: 'The signal is green: producers send at their full rate.',
      tone: 'fine',
      initial: 'normal',
      inner: {
        normal: { label: 'Normal', description: 'Consumers keep up, and the queue is short or empty.' },
        filling: { label: 'Filling', description: 'The queue is growing, but backpressure has not started.' },
      },
    },
    pressuring: {
      label: 'Pressuring',
      description: 'The signal is yellow: items are still accepted, and producers are asked to slow down.',
      tone: 'caution',
      initial: 'signaling',
      inner: {
        signaling: {
          label: 'Signaling',
          description: 'The signal is in transit, so producers have not slowed down yet.',
        },
        slowing: { label: 'Slowing', description: 'The signal has arrived, and compliant producers send less.' },
      },
    },
    rejecting: {
      label: 'Rejecting',
      description: 'The signal is red: the queue is full.',
      tone: 'refused',
      initial: 'full',
      inner: {
        full: { label: 'Full', description: 'The queue is full, but no item has been lost yet.' },
        dropping: {
          label: 'Dropping',
          description: 'New items are rejected, or the oldest ones are dropped.',
        },
      },
    },
  },
  edges: {
    fills: {
      hasProgress: true,
      from: 'accepting.normal',
      to: 'accepting.filling',
      label: 'queue<br/>grows',
      description: 'Queue depth exceeds the low watermark. Under the band and drain policies, any queued item counts.',
      reason: 'The depth rose to {depth}, and the queue counts as filling from {first}',
      numbers: ['depth', 'first'],
      rule: 'depth {depth} ≥ {first}',
      quiet: true,
    },
    empties: {
      hasProgress: true,
      from: 'accepting.filling',
      to: 'accepting.normal',
      label: 'drains',
      description: 'Consumers have caught up.',
      reason: 'The depth fell to {depth}, and the queue counts as filling only from {first}',
      numbers: ['depth', 'first'],
      rule: 'depth {depth} < {first}',
      quiet: true,
    },
    presses: {
      hasProgress: true,
      from: 'accepting',
      to: 'pressuring',
      label: 'above high<br/>watermark',
      description: 'Queue depth reached the backpressure threshold, so producers are asked to slow down.',
      reason: 'The depth rose to {depth}, and backpressure starts at {first}',
      numbers: ['depth', 'first', 'mark'],
      rule: 'depth {depth} ≥ {first} (watermark {mark})',
      message: 'Backpressure started at depth {depth} (watermark {mark})',
      tone: 'caution',
    },
    slows: {
      from: 'pressuring.signaling',
      to: 'pressuring.slowing',
      label: 'signal<br/>arrives',
      description: 'The signal has reached the producers. The queue kept growing while it was in transit.',
      reason: 'The signal reached the producers, and meanwhile the depth has become {depth}',
      numbers: ['depth', 'signal'],
      rule: 'signal {signal} arrived at depth {depth}',
      tone: 'caution',
      quiet: true,
    },
    fillsUp: {
      hasProgress: true,
      from: 'pressuring',
      to: 'rejecting',
      label: 'queue full',
      description: 'The queue has reached its limit and cannot accept another item.',
      reason: 'The depth reached {depth}, and the queue’s limit is {first}',
      numbers: ['depth', 'first', 'capacity'],
      rule: 'depth {depth} ≥ {first}, capacity {capacity}',
      message: 'The queue became full at depth {depth}',
      tone: 'refused',
    },
    drops: {
      from: 'rejecting.full',
      to: 'rejecting.dropping',
      label: 'item lost',
      description: 'An item arrived at a full queue. Either it or the oldest item is lost.',
      reason: 'An item arrived at the limit of {depth}, so one is lost',
      numbers: ['depth', 'item', 'lost'],
      rule: 'depth {depth}: {lost} lost so far',
      message: 'The queue was full at depth {depth}, so it began to lose items',
      tone: 'failed',
    },
    dropsMore: {
      from: 'rejecting.dropping',
      to: 'rejecting.dropping',
      label: 'item lost',
      description: 'Another item is lost because the queue is still full.',
      reason: 'The queue is still full at {depth}, and has lost {lost} items so far',
      numbers: ['depth', 'item', 'lost'],
      rule: 'depth {depth}: {lost} lost so far',
      tone: 'failed',
      quiet: true,
    },
    blocks: {
      from: 'rejecting.full',
      to: 'rejecting.full',
      label: 'producer<br/>blocks',
      description: 'The queue is full, so the producer blocks until a slot is free.',
      reason: 'The queue is full at {depth}, so the producer blocks',
      numbers: ['depth', 'item', 'waiting'],
      rule: 'depth {depth}: {waiting} blocked in total',
      tone: 'caution',
      quiet: true,
    },
    eases: {
      hasProgress: true,
      from: 'rejecting',
      to: 'pressuring',
      label: 'slot free',
      description: 'The queue accepts items again, but backpressure continues.',
      reason: 'The depth fell to {depth}, below the limit of {first}',
      numbers: ['depth', 'first'],
      rule: 'depth {depth} < {first}',
      message: 'The queue had room again at depth {depth}',
      tone: 'caution',
    },
    relaxes: {
      hasProgress: true,
      from: 'pressuring',
      to: 'accepting',
      label: 'below low<br/>watermark',
      description: 'The queue has drained enough for producers to resume their full rate.',
      reason: 'The depth fell to {depth}, and backpressure ends at {last}',
      numbers: ['depth', 'last', 'mark'],
      rule: 'depth {depth} ≤ {last} (watermark {mark})',
      message: 'Backpressure ended at depth {depth} (watermark {mark})',
      tone: 'fine',
    },
  },
})

/** A leaf state of the queue, such as `accepting.normal`. */
export type QueueState = typeof queueMachine.initial

/** A queue transition. These names appear in shared links and must not change. */
export type QueueEdge = (typeof queueMachine.partNames)[number]
