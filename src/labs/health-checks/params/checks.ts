import { capitalize } from '../../../base/units.ts'
import { choice, durationParam, group, numberParam, ratioParam, toggle } from '../../../contract/declare.ts'
import { successThresholdLimits } from './limits.ts'

const timeout = (what: string) =>
  durationParam(
    5000,
    `${capitalize(what)} check timeout`,
    `The ${what} check fails if the response takes this long or longer. The next run can then start.`,
    { min: 50, max: 300_000, step: 50 },
  )

const interval = (what: string) =>
  durationParam(
    10_000,
    `${capitalize(what)} check interval`,
    `Time between the starts of consecutive ${what} checks.`,
    {
      min: 200,
      max: 3_600_000,
      step: 100,
      advanced: true,
    },
  )

const critical = (what: string, value: boolean) =>
  toggle(
    value,
    `${what} is critical`,
    'When on, a failure makes the service unhealthy (503). When off, the service is only degraded (200).',
    {
      advanced: true,
    },
  )

/** Dependency check and aggregation settings. */
export const checkParams = group('mechanism', {
  checkMode: choice(
    'background',
    'Check execution',
    'Whether a probe reads cached check results, or queries the dependencies itself and waits for them.',
    {
      background: ['In the background', 'Probes read cached results, so they never wait for a dependency.'],
      sequential: [
        'Per probe, in sequence',
        'Each probe runs its checks one after another, as Spring Boot Actuator does. Check thresholds do not apply.',
      ],
      parallel: [
        'Per probe, in parallel',
        'Each probe runs its checks at once, as ASP.NET Core does. Check thresholds do not apply.',
      ],
    },
    { as: 'menu' },
  ),
  dbTimeout: timeout('DB'),
  checkFall: numberParam(
    1,
    '',
    'Check failure threshold',
    'Consecutive failures, including timeouts, that mark a dependency check as failing.',
    { min: 1, max: 10 },
  ),
  checkRise: numberParam(
    1,
    '',
    'Check success threshold',
    'Consecutive successes that mark a dependency check as passing again.',
    {
      min: 1,
      max: 10,
      limits: successThresholdLimits,
    },
  ),
  checkJitter: ratioParam(
    0.1,
    'Interval jitter',
    'Randomly shortens or lengthens each check interval by up to this percentage.',
    { step: 0.05 },
  ),
  firstRuns: choice(
    'spread',
    'Initial timing',
    'When each pod first runs its checks and probes.',
    {
      spread: ['Staggered', 'Each starts at a random offset within its interval.'],
      together: ['Synchronized', 'All start at the same time and stay synchronized unless there is jitter.'],
    },
    { advanced: true },
  ),
  dbInterval: interval('DB'),
  dbCritical: critical('The database', true),
  apiTimeout: { ...timeout('API'), advanced: true },
  apiInterval: interval('API'),
  apiCritical: critical('The API', true),
  cacheTimeout: { ...timeout('cache'), advanced: true },
  cacheInterval: interval('cache'),
  cacheCritical: critical('The cache', false),
  queueTimeout: { ...timeout('queue'), advanced: true },
  queueInterval: interval('queue'),
  queueCritical: critical('The queue', false),
  staleAfter: durationParam(
    0,
    'Result TTL',
    'A check becomes unknown when its cached result is older than this. 0 disables expiry.',
    { valueNames: { 0: 'None' }, min: 0, max: 3_600_000, step: 500, advanced: true },
  ),
  unknown: choice(
    'fails',
    'Unknown check policy',
    'How endpoints treat a check that has not run or whose result is stale. Liveness always ignores it.',
    {
      fails: ['Fail', 'The check counts as failing.'],
      degrades: ['Degrade', 'The service is degraded, even if the check is critical.'],
      passes: ['Ignore', 'The check does not affect the service’s status.'],
    },
    { advanced: true },
  ),
})
