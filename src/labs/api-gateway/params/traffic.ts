import { numberParam, ratioParam } from '../../../contract/declare.ts'

/** A logarithmic slider. */
export const upTo = (max: number, min = 0) => ({ min, max, scale: 'log' }) as const
const userLimit = { max: 20_000, reason: 'each user has its own token buckets and connection' }

/** Legitimate users and abusive clients. */
export const traffic = {
  users: numberParam(24, '', 'Users', 'Number of legitimate users. The arrival rate is split evenly among them.', {
    ...upTo(200, 1),
    limits: userLimit,
  }),
  officeUsers: numberParam(
    1,
    '',
    'Users sharing an IP',
    'Users behind one office IP address. All others have their own address.',
    upTo(200, 1),
  ),
  pageLoad: numberParam(1, 'requests', 'Requests per page', 'Requests that a user sends at once.', {
    ...upTo(100, 1),
    limits: { max: 10_000, reason: 'they all arrive in one event' },
  }),
  badTokens: ratioParam(
    0.02,
    'Invalid tokens',
    'Percentage of requests whose token is missing, expired or otherwise invalid.',
  ),
  noScope: ratioParam(0.02, 'Missing scope', 'Percentage of valid tokens that lack the scope required by the route.'),
  posts: ratioParam(
    0.1,
    'POST requests',
    'Percentage of requests that are not idempotent and must not reach a backend twice.',
  ),
  noisyRate: numberParam(
    0,
    '/s',
    'Noisy user rate',
    'Request rate of one extra user on the shared IP address.',
    upTo(1000),
  ),
  forgedRate: numberParam(
    0,
    '/s',
    'Forged tokens',
    'Rate of requests with invalid signatures, sent from four IP addresses.',
    upTo(5000),
  ),
  accountsRate: numberParam(
    0,
    '/s',
    'Multi-account flood',
    'Request rate of one attacker using 40 accounts and two IP addresses.',
    upTo(1000),
  ),
}
