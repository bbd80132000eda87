import type { FlowNode } from '../../../machine/flow.ts'

/** Nodes of the multi-tier flowchart. */
export const multiTierNodes = {
  request: {
    label: 'Request',
    description: 'Each request carries a user id and an IP address.',
    shape: 'start',
  },
  user: {
    label: 'User<br/>check',
    description: 'Does the user have quota left?',
    shape: 'question',
  },
  address: {
    label: 'IP<br/>check',
    description: 'Does the IP address have quota left?',
    shape: 'question',
  },
  global: {
    label: 'Global<br/>check',
    description: 'Is there global quota left?',
    shape: 'question',
  },
  decision: {
    label: 'All pass?',
    description: 'The request is allowed only if it passes all limits.',
    shape: 'question',
  },
  allow: {
    label: 'Allow',
    description: 'The request is forwarded to the server.',
    shape: 'end',
    tone: 'fine',
  },
  deny: { label: 'Deny', description: 'The client gets 429.', shape: 'end', tone: 'refused' },
  userLimits: { label: 'Per user', description: 'Limits that count each user separately.', shape: 'step' },
  first: { label: 'User 1 tokens', description: 'The token bucket of user 1.', shape: 'cell' },
  second: { label: 'User 2 tokens', description: 'The token bucket of user 2.', shape: 'cell' },
  third: { label: 'User 3 tokens', description: 'The token bucket of user 3.', shape: 'cell' },
  addressLimits: { label: 'Per IP', description: 'Limits that count each IP address separately.', shape: 'step' },
  globalLimit: { label: 'Global', description: 'Limits that all requests share.', shape: 'step' },
} as const satisfies Readonly<Record<string, FlowNode>>

export type MultiTierNode = keyof typeof multiTierNodes
