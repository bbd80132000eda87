import type { FlowEdge } from '../../../machine/flow.ts'
import type { MultiTierNode } from './multi-tier-nodes.ts'

const tierDecision = {
  numbers: ['request', 'remaining', 'wait:ms'],
  rule: '{remaining} remaining, retry after {wait}',
} as const

const readsBucket = { to: 'user', description: 'Reads this user’s bucket.', numbers: ['request'], quiet: true } as const

/** Edges of the multi-tier flowchart. With sequential charging, the first rejection skips the remaining checks. */
export const multiTierEdges = {
  asks: { from: 'request', to: 'user', description: 'A request arrives.', numbers: ['request'], quiet: true },
  readsUser: {
    from: 'userLimits',
    isData: true,
    to: 'user',
    description: 'Reads this user’s quota.',
    ...tierDecision,
    quiet: true,
  },
  toAddress: {
    from: 'user',
    to: 'address',
    description: 'The per-IP limit is checked after the per-user limit.',
    ...tierDecision,
    quiet: true,
  },
  readsAddress: {
    from: 'addressLimits',
    isData: true,
    to: 'address',
    description: 'Reads this IP address’s quota.',
    ...tierDecision,
    quiet: true,
  },
  toGlobal: {
    from: 'address',
    to: 'global',
    description: 'The global limit is checked after the per-IP limit.',
    ...tierDecision,
    quiet: true,
  },
  readsGlobal: {
    from: 'globalLimit',
    isData: true,
    to: 'global',
    description: 'Reads the global quota.',
    ...tierDecision,
    quiet: true,
  },
  toDecision: {
    from: 'global',
    to: 'decision',
    description: 'All limits have been checked.',
    ...tierDecision,
    quiet: true,
  },
  allows: {
    from: 'decision',
    to: 'allow',
    label: 'yes',
    description: 'All limits allow the request, and each is charged.',
    reason: 'Every limit has quota, and the tightest has {remaining} left',
    numbers: ['request', 'remaining'],
    rule: 'the tightest limit leaves {remaining}',
    message: 'Request {request} passed all limits, {remaining} remaining',
    tone: 'fine',
    quiet: true,
  },
  denies: {
    from: 'decision',
    to: 'deny',
    label: 'no',
    description: 'At least one limit rejects the request. None is charged, and the longest retry delay is returned.',
    numbers: ['request', 'remaining', 'wait:ms'],
    rule: 'the longest wait is {wait}',
    message: 'Request {request} was rejected: retry after {wait}',
    tone: 'refused',
  },
  userDenies: {
    from: 'user',
    to: 'deny',
    label: 'user',
    description: 'The per-user limit rejects the request, so later limits are not checked.',
    ...tierDecision,
    message: 'Request {request} was rejected by the per-user limit: retry after {wait}',
    tone: 'refused',
  },
  addressDenies: {
    from: 'address',
    to: 'deny',
    label: 'IP',
    description: 'The per-IP limit rejects the request. Earlier limits are not refunded.',
    ...tierDecision,
    message:
      'Request {request} was rejected by the per-IP limit, with no refund from earlier limits: retry after {wait}',
    tone: 'refused',
  },
  globalDenies: {
    from: 'global',
    to: 'deny',
    label: 'global',
    description: 'The global limit rejects the request. Earlier limits are not refunded.',
    ...tierDecision,
    message:
      'Request {request} was rejected by the global limit, with no refund from earlier limits: retry after {wait}',
    tone: 'refused',
  },
  readsFirst: { from: 'first', ...readsBucket },
  readsSecond: { from: 'second', ...readsBucket },
  readsThird: { from: 'third', ...readsBucket },
} as const satisfies Readonly<Record<string, FlowEdge<MultiTierNode>>>
