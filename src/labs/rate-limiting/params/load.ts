import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { hasWorkers } from './backend.ts'

const many = (params: ParamValues): boolean => (params['users'] as number) > 1
const is =
  (...patterns: readonly string[]) =>
  (params: ParamValues): boolean =>
    patterns.includes(params['pattern'] as string)

/**
 * Whether the load is steady with a burst size of 0. The burst slider is then still shown, and moving it starts bursts.
 */
const canStartBursts = (params: ParamValues): boolean => is('steady')(params) && params['patternCalls'] === 0

/** Traffic settings. */
export const trafficParams = group('load', {
  pattern: choice(
    'straddler',
    'User 1 traffic pattern',
    'Extra traffic that user 1 sends on top of the background traffic.',
    {
      none: ['None', 'Only background traffic.'],
      steady: ['Steady', 'Calls arrive at equal intervals.'],
      poisson: ['Random', 'Independent calls: a Poisson process.'],
      bursts: ['Periodic bursts', 'Bursts of calls separated by idle periods.'],
      straddler: [
        'Straddles the window boundary',
        'Sends one burst just before every second window boundary and another just after it.',
      ],
    },
    { as: 'menu' },
  ),
  patternRate: numberParam(
    20,
    '/s',
    'User 1 rate',
    'Calls per second that user 1 sends on top of the background traffic.',
    { min: 0.05, max: 1000, step: 0.05, scale: 'log', shownWhen: is('steady', 'poisson') },
  ),
  patternCalls: numberParam(
    11,
    'calls',
    'Recurring burst',
    'Calls in each burst of the traffic pattern. The straddling pattern sends this many on each side of the boundary. ' +
      'The action “Send a burst” has its own size.',
    {
      min: 0,
      max: 1000,
      scale: 'log',
      valueNames: { 0: 'Off' },
      shownWhen: (params) => is('bursts', 'straddler')(params) || canStartBursts(params),
      impliedParams: (calls, before) => (calls > 0 && canStartBursts(before) ? { pattern: 'bursts' } : {}),
    },
  ),
  patternSpread: numberParam(
    900,
    'ms',
    'Burst duration',
    'Time over which the calls of a burst, or of half a straddling burst, are spread evenly.',
    { min: 0, max: 5000, step: 10, advanced: true, shownWhen: is('bursts', 'straddler') },
  ),
  patternEvery: durationParam(10_000, 'Burst interval', 'Time between the starts of consecutive bursts.', {
    min: 500,
    max: 3_600_000,
    step: 500,
    shownWhen: is('bursts'),
  }),
  background: numberParam(
    1.25,
    '/s',
    'Request rate',
    'Background traffic: the combined calls per second from all users.',
    {
      min: 0,
      max: 1000,
      step: 0.05,
      limits: { step: 1e-8, reason: 'rates are stored with eight decimal places' },
      scale: 'log',
    },
  ),
  backendLimit: numberParam(
    0,
    'calls',
    'Backend capacity',
    'Calls per window that the backend can handle, or 0 if unknown. It changes no decision: the picture compares it ' +
      'with the calls that were allowed.',
    { min: 0, max: 1000, advanced: true, shownWhen: (params) => !many(params) && !hasWorkers(params) },
  ),
  users: numberParam(
    1,
    '',
    'Users',
    'Number of users who generate the background traffic. User 1 may send extra calls.',
    {
      min: 1,
      max: 1000,
      scale: 'log',
      limits: { max: 100_000, reason: 'every limiter keeps state for each user' },
      restarts: true,
    },
  ),
  addresses: numberParam(
    1,
    '',
    'IP addresses',
    'Number of IP addresses, assigned to users in turn. With fewer addresses than users, some are shared.',
    { min: 1, max: 1000, scale: 'log', shownWhen: many },
  ),
  inequality: numberParam(
    0,
    '',
    'Traffic skew',
    'How unevenly users send. With 0 all are equal. With 1, the second user sends half as much as the first (Zipf exponent).',
    {
      min: 0,
      max: 2,
      step: 0.1,
      limits: { max: 10, reason: 'user 1 then sends nearly all calls' },
      advanced: true,
      shownWhen: many,
    },
  ),
  gaps: choice(
    'poisson',
    'Background arrivals',
    'Whether background calls arrive at random or at equal intervals.',
    {
      poisson: ['Random', 'Independent users: a Poisson process.'],
      even: ['Even', 'Calls arrive at equal intervals.'],
    },
    { advanced: true },
  ),
  cost: numberParam(
    1,
    'tokens',
    'Cost per call',
    'Tokens or slots that each call consumes. Naive limiters always charge 1.',
    {
      min: 1,
      max: 20,
      advanced: true,
      limits: { max: 10_000, reason: 'the sliding logs store an entry for each token' },
    },
  ),
})
