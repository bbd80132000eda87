import { formatCount, formatDuration, formatNumber, pluralize } from '../../../base/units.ts'
import type { GatewayRequest, GatewayStage, TraceStep } from '../model/request.ts'

export const stageNames: Readonly<Record<GatewayStage, string>> = {
  address: 'IP limit',
  token: 'Token',
  scope: 'Scope',
  user: 'User limit',
  global: 'Global limit',
  balancer: 'Balancer',
  backend: 'Backend',
}

const reasons: Readonly<Record<TraceStep['result'], (...numbers: number[]) => string>> = {
  within: (tokens, burst) => `${formatNumber(tokens)} of ${formatCount(burst, 'tokens')}, needs 1`,
  over: (tokens, burst, wait) =>
    `${formatNumber(tokens)} of ${formatCount(burst, 'tokens')}, needs 1; next in ${formatDuration(wait)}`,
  codePassed: () => 'your code let it pass',
  codeRejected: () => 'your code rejected it',
  busy: (longest) => `the verification queue is longer than ${formatDuration(longest)}`,
  crowded: (max) => `the gateway already holds ${formatCount(max, 'requests')}`,
  valid: () => 'claims and signature are valid',
  missing: () => 'the token is missing',
  malformed: () => 'the token is malformed',
  issuer: () => 'unknown issuer',
  early: (skew) => `not valid yet, by more than ${formatDuration(skew)}`,
  expired: (skew) => `expired more than ${formatDuration(skew)} ago`,
  audience: () => 'meant for another audience',
  key: () => 'signed with a key that the gateway has not fetched',
  signature: () => 'invalid signature',
  inScope: () => 'has the scope of the route',
  noScope: () => 'lacks the scope of the route',
  picked: (backend, inFlight, usable) => `backend ${backend} with ${inFlight} in flight, of ${usable} available`,
  pinned: (backend, inFlight) => `backend ${backend} with ${inFlight} in flight, over the user’s open connection`,
  nobody: () => 'no backend is available',
  ok: (backend, took) => `${backend} returned 200 in ${formatDuration(took)}`,
  error: (backend, took) => `${backend} returned 500 in ${formatDuration(took)}`,
  full: (backend) => `${backend} returned 503: its queue is full`,
  refused: (backend) => `${backend} refused the connection`,
  reset: (backend) => `${backend} crashed`,
  timeout: (backend, took) => `${backend} timed out after ${formatDuration(took)}`,
  noTries: (tries) => `no retry: ${tries} ${pluralize(tries, 'attempt', 'attempts')} allowed`,
  notRetried: () => 'no retry for this kind of failure',
  postSent: () => 'no retry: the POST was already sent',
  noTime: () => 'no retry: the request deadline was reached',
  noBudget: () => 'no retry: the retry budget is exhausted',
}

/** Describes one decision about a request, as part of a sentence. */
export const describeTraceStep = ({ result, numbers }: TraceStep): string => reasons[result](...numbers)

const passing: readonly TraceStep['result'][] = ['codePassed', 'within', 'valid', 'inScope', 'picked', 'pinned', 'ok']
const senders = {
  noisy: 'the noisy user',
  forged: 'a token forger',
  accounts: 'one of 40 accounts',
  poison: 'the poison client',
}

/** Returns a display name for the sender, such as "user 7". */
export const formatSender = ({ sender, user }: GatewayRequest): string =>
  sender === 'user' ? `user ${user}` : senders[sender]

/** Formats each decision about a request, with the time elapsed since its arrival. */
export const formatTrace = (request: GatewayRequest) =>
  request.steps.map(({ gate, result, at, numbers }, index) => ({
    index,
    gate: stageNames[gate],
    passed: passing.includes(result),
    reason: reasons[result](...numbers),
    after: formatDuration(at - request.at),
  }))

/** Formats an address number. The first 254 use a documentation range, and further ones a private range. */
export const formatAddress = (address: number): string =>
  address < 255 ? `203.0.113.${address}` : `10.1.${Math.floor(address / 254)}.${1 + (address % 254)}`
