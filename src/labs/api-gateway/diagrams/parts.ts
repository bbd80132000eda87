import { backendMachine } from '../../../engines/gateway/machine.ts'
import { defineFlow } from '../../../machine/flow.ts'
import { defineMachine } from '../../../machine/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { defineSequenceDiagram } from '../../../machine/sequence-diagram.ts'
import { backendBreakerMachine } from './breaker.ts'

const each = { numbers: ['request'], quiet: true } as const
const over = {
  to: 'limited',
  label: 'address, user, global limit',
  description: 'A bucket has less than the one token that a request needs.',
  numbers: ['request', 'tokensLeft'],
  rule: '{tokensLeft} < 1',
  decides: true,
  tone: 'refused',
} as const

const gates = defineFlow({
  title: 'Filters',
  rows: { folded: ['busy unknown forbidden', 'before token scope after', 'request limited . passed'] },
  subject: 'Request',
  nodes: {
    request: { label: 'Request', description: 'A request reaches the gateway.', shape: 'start' },
    before: {
      label: 'Pre-auth<br/>limit',
      description: 'Rate limits that need no user identity. They protect the token check from floods.',
      shape: 'step',
    },
    token: { label: 'Token?', description: 'Authentication: verifies the caller’s token.', shape: 'question' },
    scope: {
      label: 'Scope?',
      description: 'Authorization: checks that the token’s scope permits this route.',
      shape: 'question',
    },
    after: {
      label: 'Post-auth<br/>limit',
      description: 'Rate limits that apply only to authorized requests.',
      shape: 'step',
    },
    passed: {
      label: 'Backend',
      outcome: 'Passed to a backend',
      description: 'The request passed every filter.',
      shape: 'end',
      tone: 'fine',
    },
    limited: {
      label: '429',
      outcome: 'Rejected with 429',
      description: 'Too Many Requests. NGINX returns 503 by default.',
      shape: 'end',
      tone: 'caution',
    },
    unknown: {
      label: '401',
      outcome: 'Rejected with 401',
      description: 'The client should fetch a new token.',
      shape: 'end',
      tone: 'idle',
    },
    forbidden: {
      label: '403',
      outcome: 'Rejected with 403',
      description: 'The client should not try again.',
      shape: 'end',
      tone: 'idle',
    },
    busy: {
      label: '503',
      outcome: 'Rejected with 503',
      description: 'The gateway itself is overloaded.',
      shape: 'end',
      tone: 'failed',
    },
  },
  each,
  edges: {
    beforeSkipped: {
      from: 'request',
      to: 'token',
      description: 'No rate limit is configured before authentication.',
      reason: 'It goes straight to the token check.',
    },
    beforeAsked: {
      from: 'request',
      to: 'before',
      description: 'Rate limits are checked before authentication.',
      reason: 'It must pass a rate limit before its token is checked.',
    },
    beforePassed: { from: 'before', to: 'token', label: 'ok', description: 'Each bucket had a token.' },
    beforeRefused: { from: 'before', ...over },
    valid: {
      from: 'token',
      to: 'scope',
      label: 'valid',
      description: 'The claims and signature are valid.',
      reason: 'Its token passed every check.',
    },
    invalid: { from: 'token', to: 'unknown', label: 'invalid', description: 'The token is missing or fails a check.' },
    audience: {
      from: 'token',
      to: 'forbidden',
      label: 'audience',
      description: 'The token is meant for another API.',
      reason: 'Its token names another API as its audience.',
    },
    overloaded: {
      from: 'token',
      to: 'busy',
      label: 'busy',
      description: 'Too many requests are queued in the gateway.',
    },
    noScope: {
      from: 'scope',
      to: 'forbidden',
      label: 'no',
      description: 'The token lacks the scope of the route.',
      reason: 'Its token is valid, but does not have this route’s scope.',
    },
    afterSkipped: {
      from: 'scope',
      to: 'passed',
      label: 'yes',
      description: 'No rate limit is configured after authentication.',
      reason: 'Its token is valid and has this route’s scope.',
    },
    afterAsked: {
      from: 'scope',
      to: 'after',
      label: 'yes',
      description: 'The token has the scope of the route.',
      reason: 'Its token is valid and has this route’s scope.',
    },
    afterPassed: {
      from: 'after',
      to: 'passed',
      label: 'ok',
      description: 'Each bucket had a token.',
      decides: true,
    },
    afterRefused: { from: 'after', ...over },
  },
})

const crash = {
  from: 'try',
  to: 'again',
  numbers: ['request', 'backend'],
  message: 'Request {request} crashed backend {backend}',
  quiet: false,
  tone: 'failed',
} as const

const tries = defineFlow({
  title: 'Attempts',
  subject: 'Request',
  nodes: {
    pick: {
      label: 'Pick a backend',
      description: 'Selects an available backend that this request has not tried yet.',
      shape: 'start',
    },
    try: { label: 'Attempt', description: 'The gateway waits for the backend until the timeout.', shape: 'step' },
    again: {
      label: 'Retry?',
      description: 'Retrying depends on the attempt limit, failure type, HTTP method, deadline and retry budget.',
      shape: 'question',
    },
    good: {
      label: '200',
      outcome: 'Succeeded with 200',
      description: 'The client receives a successful response.',
      shape: 'end',
      tone: 'fine',
    },
    bad: {
      label: '5xx',
      outcome: 'Failed with 5xx',
      description: '500: backend error. 502: connection failure. 503: unavailable. 504: timeout.',
      shape: 'end',
      tone: 'failed',
    },
  },
  each,
  edges: {
    sent: {
      from: 'pick',
      to: 'try',
      label: '{balance}',
      description: 'The load balancing algorithm selects one of the candidates.',
    },
    nobody: {
      from: 'pick',
      to: 'bad',
      label: 'none left',
      description: 'Every backend is ejected or has already been tried.',
      decides: true,
      reason: 'No backend was available for it.',
    },
    succeeds: {
      from: 'try',
      to: 'good',
      label: 'success',
      description: 'The backend responded successfully before the timeout.',
      tone: 'fine',
    },
    fails: {
      from: 'try',
      to: 'again',
      label: 'failure',
      description: 'The backend returned an error or the connection failed.',
      tone: 'failed',
    },
    timesOut: {
      from: 'try',
      to: 'again',
      label: 'timeout',
      description: 'The attempt timed out, but the backend keeps processing the abandoned request.',
      tone: 'failed',
    },
    crashes: {
      ...crash,
      label: 'crash',
      description: 'A poison request crashes its backend, which loses all its work.',
    },
    spreads: {
      ...crash,
      label: 'third crash',
      description: 'Retries have carried one request to three backends or more.',
    },
    retries: { from: 'again', to: 'pick', label: 'yes', description: 'The request goes to another backend.' },
    givesUp: {
      from: 'again',
      to: 'bad',
      label: 'no',
      description: 'The attempt limit or deadline was reached, or the failure is not retryable.',
      reason: 'Its last attempt failed, and may not be retried.',
    },
    noBudget: {
      from: 'again',
      to: 'bad',
      label: 'no budget',
      description: 'Other retries have used up the budget.',
      reason: 'Its attempt failed, and the retry budget is spent.',
    },
  },
})

const slowShare = {
  numbers: ['slow:share'],
  message: '{slow} of the legitimate requests took over 250 ms in the last second',
} as const

const users = defineMachine({
  title: 'Legitimate requests',
  initial: 'served',
  states: {
    served: { label: 'Healthy', description: 'Nearly all legitimate requests get 200.', tone: 'fine' },
    hurt: { label: 'Degraded', description: 'Legitimate requests are failing.', tone: 'failed' },
    slow: { label: 'Slow', description: 'Legitimate requests succeed, but many take over 250 ms.', tone: 'caution' },
  },
  each: { numbers: ['hurt:share'], message: '{hurt} of the legitimate requests failed in the last second' },
  edges: {
    suffer: {
      from: ['served', 'slow'],
      to: 'hurt',
      label: 'if 5% fail',
      description: 'An incident begins.',
      rule: '{hurt} ≥ 5%',
      tone: 'failed',
    },
    recover: {
      from: 'hurt',
      to: 'served',
      label: 'under 1%',
      description: 'The incident ends.',
      rule: '{hurt} < 1%',
      tone: 'fine',
    },
    slows: {
      ...slowShare,
      from: 'served',
      to: 'slow',
      label: 'if half are slow',
      description: 'Requests have become slow, or are still slow after an incident.',
      tone: 'caution',
    },
    quickens: {
      ...slowShare,
      from: 'slow',
      to: 'served',
      label: 'under 25%',
      description: 'Most requests are fast again.',
      rule: '{slow} < 25%',
      tone: 'fine',
    },
  },
})

const messages = defineSequenceDiagram({
  title: 'Request sequence',
  participants: {
    caller: { label: 'Client', description: 'Receives one response regardless of the number of attempts.' },
    gateway: { label: 'Gateway', description: 'Authenticates, rate limits, load balances and retries requests.' },
    first: { label: 'First backend', description: 'The backend selected for the first attempt.' },
    next: { label: 'Next backend', description: 'A backend that this request has not tried yet.' },
  },
  each: { quiet: true },
  messages: {
    asks: {
      from: 'caller',
      to: 'gateway',
      label: 'request with token',
      description: 'A request arrives.',
      numbers: ['request'],
      reason: 'It must pass the filters before it gets a backend.',
    },
    first: {
      from: 'gateway',
      to: 'first',
      label: 'attempt 1',
      description: 'The request passed every filter and is forwarded.',
      numbers: ['request', 'backend'],
      reason: 'It passed the filters, and the balancer chose backend {backend}.',
    },
    good: {
      from: 'first',
      to: 'gateway',
      label: '200',
      description: 'The first attempt succeeds.',
      reply: true,
      numbers: ['request', 'backend', 'took:ms'],
      reason: 'Backend {backend} returned 200 after {took}.',
    },
    retry: {
      from: 'gateway',
      to: 'next',
      label: 'retry',
      description: 'The previous attempt failed.',
      numbers: ['request', 'backend'],
      reason: 'Its last attempt failed, so it goes to backend {backend}.',
    },
    saved: {
      from: 'next',
      to: 'gateway',
      label: '200',
      description: 'A retry succeeds.',
      reply: true,
      numbers: ['request', 'backend', 'took:ms'],
      reason: 'Backend {backend} served the retry in {took}.',
    },
    answer: {
      from: 'gateway',
      to: 'caller',
      label: 'response',
      description: 'The gateway returns the final response.',
      reply: true,
      numbers: ['request', 'status', 'took:ms'],
      reason: 'The client gets status {status} after {took}.',
    },
  },
  order: [
    'asks',
    'first',
    {
      frame: 'alt',
      branches: [
        { label: 'success', pieces: ['good'] },
        { label: 'failure or timeout', pieces: ['retry', 'saved'] },
      ],
    },
    'answer',
  ],
})

/** Numbers every diagram edge. Flowcharts come first because each request stores its path as a 32-bit mask. */
export const partRegistry = createPartRegistry({
  gates,
  tries,
  backend: backendMachine,
  users,
  messages,
  breaker: backendBreakerMachine,
})
