import { defineMachine } from '../../../../src/machine/machine.ts'
import { createPartRegistry } from '../../../../src/machine/part.ts'

/** The state machine that the model executes and the page draws. */
export const machine = defineMachine({
  title: 'Bulkhead',
  initial: 'available',
  states: {
    available: { label: 'Available', description: 'New requests are allowed.', tone: 'fine' },
    full: { label: 'Full', description: 'New requests are rejected.', tone: 'failed' },
  },
  edges: {
    fills: {
      from: 'available',
      to: 'full',
      label: 'limit reached',
      hasProgress: true,
      description: 'Concurrency reaches the limit.',
      numbers: ['inFlight'],
      rule: '{inFlight} ≥ {limit}',
      message: 'The bulkhead became full with {inFlight} in flight.',
      reason: 'Requests in flight rose to {inFlight}, and the limit is {limit}.',
    },
    frees: {
      from: 'full',
      to: 'available',
      label: 'below limit',
      description: 'Concurrency falls below the limit.',
      numbers: ['inFlight'],
      rule: '{inFlight} < {limit}',
      message: 'The bulkhead became available with {inFlight} in flight.',
      reason: 'Requests in flight fell to {inFlight}, below the limit of {limit}.',
    },
  },
})

/** Numbers every transition so that the model can record it. */
export const partRegistry = createPartRegistry({ machine })
