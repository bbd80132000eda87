import { defineFlow } from '../../../machine/flow.ts'
import { defineMachine } from '../../../machine/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'

/** Service health states, also shown as a strip above the charts. */
export const condition = defineMachine({
  title: 'Service health',
  initial: 'steady',
  states: {
    steady: { label: 'Steady', description: 'Responses arrive before the timeout.', tone: 'fine' },
    strained: { label: 'Strained', description: 'The queueing delay exceeds half the timeout.', tone: 'caution' },
    collapsed: {
      label: 'Collapsed',
      description: 'Fewer than half of the requests in the last 2 s succeeded.',
      tone: 'failed',
    },
  },
  edges: {
    strains: {
      from: 'steady',
      to: 'strained',
      label: 'if queue grows',
      description: 'The queueing delay exceeds half the timeout.',
      numbers: ['work:ms'],
      rule: '{work} > {timeout} ÷ 2',
      message: 'The queue grew to {work} of work',
      tone: 'caution',
      reason: 'The queue grew to {work} of work, which is over half of the {timeout} timeout.',
    },
    eases: {
      from: 'strained',
      to: 'steady',
      label: 'if queue drains',
      description: 'The queueing delay is back within half the timeout.',
      numbers: ['work:ms'],
      message: 'The queue drained to {work} of work',
      tone: 'fine',
      reason: 'The queue drained to {work} of work, which is within half of the {timeout} timeout.',
    },
    collapses: {
      from: ['steady', 'strained'],
      to: 'collapsed',
      label: 'if few succeed',
      description: 'Fewer than half of the requests in the last 2 s succeeded.',
      numbers: ['answered:share', 'work:ms'],
      message: 'Only {answered} of requests succeeded, and the queue held {work} of work',
      tone: 'failed',
      reason: 'Only {answered} of the requests in the last 2 s succeeded, and the queue held {work} of work.',
    },
    recovers: {
      from: 'collapsed',
      to: 'strained',
      label: 'if most succeed',
      description: 'At least half of the requests in the last 2 s succeeded.',
      numbers: ['lasted:ms'],
      message: 'The service recovered after {lasted}',
      tone: 'fine',
      reason: 'At least half of the requests in the last 2 s succeeded again, after {lasted}.',
    },
  },
})

/** Flowchart of one request, including retries. */
const call = defineFlow({
  title: 'Request path',
  rows: { wide: ['user line answered', '. late lost'] },
  direction: 'TB',
  subject: 'Request',
  // A retry counts, so that the share of successes falls as soon as attempts time out.
  outcomes: ['answered', 'late', 'lost'],
  nodes: {
    user: { label: 'New request', description: 'Requests arrive regardless of the service’s health.', shape: 'start' },
    line: { label: 'Service queue', description: 'First come, first served.', shape: 'step' },
    answered: {
      label: 'Succeeded',
      description: 'The client received a successful response.',
      shape: 'end',
      tone: 'fine',
    },
    late: {
      label: 'Retry?',
      description: 'The attempt failed or timed out.',
      shape: 'question',
      endsStep: true,
      outcome: 'Failed attempt (retry?)',
    },
    lost: { label: 'Failed', description: 'The user gets no successful response.', shape: 'end', tone: 'failed' },
  },
  each: { numbers: ['call'], quiet: true },
  edges: {
    sends: { from: 'user', to: 'line', description: 'The client sends the request.' },
    holds: {
      from: 'user',
      to: 'lost',
      label: 'throttled',
      description: 'The client drops the request locally because recent attempts failed or were slow.',
      reason: 'Recent attempts failed or were slow, so the client dropped it without sending it.',
    },
    answers: {
      from: 'line',
      to: 'answered',
      label: 'response',
      description: 'The response arrived before the timeout.',
      numbers: ['call', 'took:ms'],
      decides: true,
      reason: 'Its response came after {took}, and the timeout is {timeout}.',
    },
    expires: {
      from: 'line',
      to: 'late',
      label: 'timed out',
      tone: 'failed',
      description: 'The client timed out. The service still processes the request, which wastes capacity.',
      decides: true,
      reason: 'No response came within the timeout of {timeout}.',
    },
    fails: {
      from: 'line',
      to: 'late',
      label: 'error or queue full',
      tone: 'failed',
      description: 'The client receives an error response.',
      decides: true,
    },
    again: {
      from: 'late',
      to: 'line',
      label: 'retry',
      tone: 'caution',
      description: 'The retry joins the back of the queue.',
    },
    leaves: {
      from: 'late',
      to: 'lost',
      label: 'gives up',
      description: 'The client makes no further attempts.',
      numbers: ['call', 'attempt', 'timedOut', 'rejected'],
      decides: true,
    },
  },
})

/** Assigns a numeric id to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ condition, call })
