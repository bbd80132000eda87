import { defineFlow } from '../../../machine/flow.ts'

/** Flowchart of the retry decision after a failed attempt. */
export const retryFlow = defineFlow({
  title: 'Retry flow',
  direction: 'TB',
  subject: 'Call',
  nodes: {
    fail: {
      shape: 'start',
      label: 'Attempt failed',
      description: 'The attempt returned an error, was rejected or timed out.',
    },
    left: {
      shape: 'question',
      label: 'Attempts left?',
      description: 'Checks the service’s attempt limit. A failure that the policy does not retry has no attempts left.',
    },
    time: {
      shape: 'question',
      label: 'Time left?',
      description: 'Checks that the backoff ends before the deadline.',
    },
    pays: {
      shape: 'question',
      label: 'Budget allows it?',
      description: 'Checks that the retry budget covers another retry.',
    },
    wait: { shape: 'step', label: 'Back off', description: 'The service waits for the backoff delay.' },
    lets: {
      shape: 'question',
      label: 'Call allowed?',
      description: 'Checks the circuit breaker and the client-side throttle.',
    },
    again: { shape: 'end', label: 'Next attempt', description: 'The call is sent once more.', tone: 'caution' },
    up: {
      shape: 'end',
      label: 'Return error',
      description: 'The upstream caller receives the error and applies its own retry policy.',
      tone: 'failed',
    },
  },
  each: { numbers: ['call', 'attempt', 'allowed'], quiet: true },
  edges: {
    counts: {
      from: 'fail',
      to: 'left',
      description: 'An attempt failed, so the service considers a retry.',
      reason: 'Attempt {attempt} failed.',
    },
    noMore: { from: 'left', to: 'up', label: 'no', description: 'The failed attempt is not retried.' },
    more: {
      from: 'left',
      to: 'time',
      label: 'yes',
      description: 'Another attempt is allowed.',
      reason: 'Attempt {attempt} failed, and the limit allows another.',
    },
    tooLate: {
      from: 'time',
      to: 'up',
      label: 'no',
      description: 'The deadline would pass before the retry is sent.',
      reason: 'Attempt {attempt} failed, and the deadline would pass before the next is sent.',
    },
    inTime: {
      from: 'time',
      to: 'pays',
      label: 'yes',
      description: 'The retry can be sent before the deadline.',
      reason: 'The backoff after attempt {attempt} ends before the deadline.',
    },
    spent: {
      from: 'pays',
      to: 'up',
      label: 'no',
      description: 'The retry budget is exhausted, so the retry is skipped.',
      reason: 'Attempt {attempt} failed, and the retry budget cannot pay for another.',
    },
    paid: {
      from: 'pays',
      to: 'wait',
      label: 'yes',
      description: 'The retry is charged to the budget.',
      reason: 'Attempt {attempt} failed, and the budget allows another.',
    },
    waited: { from: 'wait', to: 'lets', description: 'The backoff delay has elapsed.', reason: 'Its backoff is over.' },
    held: {
      from: 'lets',
      to: 'up',
      label: 'no',
      description: 'The circuit breaker or the throttle rejects the attempt.',
      reason: 'The circuit breaker or the throttle held back attempt {attempt}.',
    },
    sent: {
      from: 'lets',
      to: 'again',
      label: 'yes',
      description: 'The retry is sent, adding load to the downstream service.',
      reason: 'The previous attempt failed and a retry is allowed, so attempt {attempt} is sent.',
    },
  },
})
