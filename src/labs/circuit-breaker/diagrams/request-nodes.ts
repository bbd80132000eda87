import type { FlowNode } from '../../../machine/flow.ts'

/** Nodes of the request flow diagram. */
export const requestNodes = {
  call: { label: 'Call', description: 'A client makes a call to the backend.', shape: 'start' },
  state: { label: 'State?', description: 'The breaker’s state is checked before the call is sent.', shape: 'question' },
  timer: { label: 'Timer<br/>expired?', description: 'Has the recovery timeout expired?', shape: 'question' },
  toHalfOpen: { label: 'Go half-open', description: 'The breaker begins to probe.', shape: 'step', tone: 'caution' },
  permit: { label: 'Permit free?', description: 'May another probe be in flight?', shape: 'question' },
  execute: { label: 'Execute', description: 'The call goes to the backend.', shape: 'step' },
  probe: { label: 'Execute<br/>as probe', description: 'The call goes to the backend to test it.', shape: 'step' },
  result: { label: 'Result?', description: 'How did the call end?', shape: 'question' },
  probeResult: { label: 'Result?', description: 'How did the probe end?', shape: 'question' },
  success: {
    label: 'Count success',
    description: 'The client receives the response and the breaker records a success.',
    shape: 'end',
    tone: 'fine',
  },
  failure: { label: 'Count failure', description: 'The failure is recorded.', shape: 'step', tone: 'failed' },
  threshold: {
    label: 'Threshold<br/>reached?',
    description: 'Have enough calls failed or been slow to open the breaker?',
    shape: 'question',
  },
  probeSuccess: { label: 'Count probe', description: 'The successful probe is recorded.', shape: 'step', tone: 'fine' },
  enough: { label: 'Enough?', description: 'Have enough probes succeeded?', shape: 'question' },
  refuse: { label: 'Reject', description: 'The call does not reach the backend.', shape: 'step', tone: 'refused' },
  error: { label: 'Error', description: 'The client gets the error.', shape: 'end', tone: 'failed' },
  opened: {
    label: 'Open',
    outcome: 'Breaker opens',
    description: 'The breaker opens; the client gets the error.',
    shape: 'end',
    tone: 'failed',
  },
  reopened: {
    label: 'Reopen',
    outcome: 'Breaker reopens',
    description: 'The breaker opens again.',
    shape: 'end',
    tone: 'failed',
  },
  closed: {
    label: 'Close',
    outcome: 'Breaker closes',
    description: 'The breaker closes and the client receives the response.',
    shape: 'end',
    tone: 'fine',
  },
  stays: {
    label: 'Stay half-open',
    description: 'More probe results are needed, so the breaker stays half-open.',
    shape: 'end',
    tone: 'caution',
  },
  ignored: {
    label: 'Ignored',
    description: 'The result counts as neither a success nor a failure.',
    shape: 'end',
    tone: 'idle',
  },
  fallback: {
    label: 'Fallback',
    description: 'The client receives a substitute response, such as a cached value.',
    shape: 'end',
    tone: 'refused',
  },
  rejection: {
    label: 'Rejection',
    description: 'The client receives an error immediately.',
    shape: 'end',
    tone: 'refused',
  },
} as const satisfies Readonly<Record<string, FlowNode>>

export type RequestNode = keyof typeof requestNodes
