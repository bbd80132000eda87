import type { Millis } from '../../base/units.ts'
import { choice, durationParam, group, numberParam, ratioParam, toggle } from '../../contract/declare.ts'
import { loadParams, retryParams } from '../../contract/groups.ts'
import { defineParams, type ParamValue, type ParamValues, type Values } from '../../contract/param.ts'
import { type CachePolicy, cacheProfiles } from '../../engines/cache/profiles.ts'
import type { Load } from '../../kits/load.ts'

const fixedBy = (values: ParamValues): Partial<CachePolicy> =>
  values['profile'] === 'own' ? {} : cacheProfiles[values['profile'] as keyof typeof cacheProfiles]

/** Shows a control only if the profile does not fix it and the setting `on` has one of the listed values. */
const whenConfigurable = (name: keyof CachePolicy, on?: keyof CachePolicy, ...matters: readonly ParamValue[]) => ({
  shownWhen: (values: ParamValues) =>
    !(name in fixedBy(values)) && (!on || matters.includes(fixedBy(values)[on] ?? values[on]!)),
})
const whenCoordinated = (name: keyof CachePolicy) => whenConfigurable(name, 'scope', 'process', 'shared', 'lease')

const ASSUMED_POLLING = 'Timing depends on the client. The poll interval of 50 ms is an assumption.'

const profiles = {
  own: ['Custom', 'Configure every setting yourself.'],
  aside: ['Cache-aside', 'Every reader that misses queries the database.'],
  singleflight: ['Go singleflight', 'One query per process. Other readers share its result or error.'],
  leases: {
    label: 'memcache leases',
    help: 'One lease per key every 10 s, invalidated by writes. Other readers poll every 50 ms, an assumed interval.',
    timingDifference: ASSUMED_POLLING,
  },
  memcached: {
    label: 'memcached meta commands',
    help:
      'The first miss gets a 30 s lease (N30) and stores the result with compare-and-swap. ' +
      'Other readers poll every 50 ms, an assumed interval.',
    timingDifference: ASSUMED_POLLING,
  },
  xfetch: [
    'XFetch',
    'Each reader may refresh the value early, with a probability that rises towards expiry. ' +
      'This does not protect an empty cache.',
  ],
  symfony: {
    label: 'Symfony Cache',
    help: 'XFetch, and a lock file on each host.',
    timingDifference: 'Timing differs from Symfony, where keys share locks and early refreshers wait for them.',
  },
  rails: [
    'Rails race_condition_ttl',
    'The first reader extends the expired value by 10 s. This does not protect a missing entry.',
  ],
  caffeine: ['Caffeine refreshAfterWrite', 'One background reload per process. Use it with a per-server cache.'],
  varnish: {
    label: 'Varnish',
    help: 'A 10 s grace period with one background fetch. After that, readers wait.',
    timingDifference: 'Timing differs from Varnish, which wakes waiting readers in batches, not all at once.',
  },
  nginx: {
    label: 'nginx proxy_cache_lock',
    help: 'Locks absent entries, not expired ones. Waiters poll every 500 ms.',
    timingDifference: 'Timing differs from nginx, which measures validity in whole seconds.',
  },
  nginxStale: {
    label: 'nginx use_stale updating',
    help: 'Uses the cache lock and serves the stale value during one background update, for up to 10 min.',
    timingDifference:
      'Timing differs from nginx, which measures validity in whole seconds and serves stale values without a limit.',
  },
  http: ['HTTP (RFC 5861)', 'The grace period is stale-while-revalidate. stale-if-error is set separately.'],
} as const
const scopes = {
  none: ['None', 'Every reader that misses queries the database.'],
  process: ['Per server', 'Singleflight: at most one query per key in each process.'],
  shared: ['Shared lock', 'One query across all servers, until it finishes or its lock expires.'],
  lease: ['Lease', 'Like a shared lock, but a write invalidates the lease and prevents the result from being cached.'],
} as const
const earlyRules = {
  never: ['Never', 'Values are refreshed only after they expire.'],
  chance: ['Probabilistic', 'XFetch: a refresh is more likely near expiry and for slower queries.'],
  age: ['By age', 'The first read after a fixed age triggers a refresh.'],
} as const
const followers = {
  joined: ['Wait', 'Blocked readers wait for the refresh result.'],
  polling: ['Poll', 'Blocked readers check the cache periodically.'],
  refused: ['Fail', 'Blocked readers fail immediately.'],
} as const
const guarded = {
  all: ['All', 'Every refresh takes the lock.'],
  absent: ['Absent', 'Only missing entries are locked, as in nginx.'],
  stale: ['Stale', 'Only entries in their grace period are locked, as in Rails.'],
} as const
const cacheLocations = {
  shared: ['Shared', 'All servers use one cache.'],
  server: ['Per server', 'Each server fills its own cache.'],
} as const

const { arrivalRate: _, ...loadShapes } = loadParams(0)
/** Ten years. Static assets are commonly cached for one year or more. */
const MAX_AGE: Millis = 3650 * 86_400_000
const AGES = { min: 0, max: 600_000, step: 100, limits: { max: MAX_AGE, reason: 'no cache keeps a value longer' } }
const entryLimit = { max: 20_000, reason: 'each cache entry has its own state and locks' }
const WAITS = { min: 0, max: 10_000, step: 10 }

const load = group('load', {
  clients: numberParam(10_000, '', 'Clients', 'Number of clients, each reading at random times.', {
    min: 1,
    max: 100_000,
    limits: { max: 1e8, reason: 'a flash crowd simulates one read for each client' },
    scale: 'log',
  }),
  readEvery: durationParam(
    10_000,
    'Read interval',
    'Mean time between one client’s reads. The total is limited to 20,000 reads per second.',
    {
      ...AGES,
      min: 100,
      within: ({ clients }) => ({ min: Number(clients) / 20 }),
    },
  ),
  keys: numberParam(1, '', 'Keys', 'Number of cache keys. Each read picks one at random.', {
    min: 1,
    max: 5000,
    limits: entryLimit,
    scale: 'log',
    restarts: true,
  }),
  patience: durationParam(5000, 'Read timeout', 'How long a reader waits before failing. Its query keeps running.', {
    ...WAITS,
    min: 100,
    advanced: true,
  }),
})

const mechanism = group('mechanism', {
  profile: choice(
    'own',
    'Profile',
    'Applies the behaviour of a real system. Settings that the profile fixes are hidden.',
    profiles,
    { as: 'menu' },
  ),
  scope: choice(
    'none',
    'Request coalescing',
    'Limits how many readers may query the database for the same key at once.',
    scopes,
    { as: 'menu', ...whenConfigurable('scope') },
  ),
  lockTtl: durationParam(
    10_000,
    'Lock TTL',
    'Time until another reader may take over the lock or lease (proxy_cache_lock_age in nginx).',
    {
      min: 10,
      max: 60_000,
      ...whenConfigurable('lockTtl', 'scope', 'shared', 'lease'),
    },
  ),
  ttl: durationParam(5000, 'TTL', 'Time to live: how long a stored value stays fresh (max-age in HTTP).', {
    ...AGES,
    min: 100,
    limits: { ...AGES.limits, min: 0 },
  }),
  ttlJitter: ratioParam(0, 'TTL jitter', 'Shortens each TTL by a random percentage up to this value.', { max: 0.9 }),
  early: choice(
    'never',
    'Early refresh',
    'Refreshes values before they expire.',
    earlyRules,
    whenConfigurable('early'),
  ),
  beta: numberParam(
    1,
    '',
    'Early refresh factor (β)',
    'Scales how long before expiry XFetch tends to refresh a value. Larger values refresh earlier.',
    {
      min: 0.1,
      max: 5,
      step: 0.1,
      ...whenConfigurable('beta', 'early', 'chance'),
    },
  ),
  refreshAfter: durationParam(
    4000,
    'Refresh after',
    'Age after which a read triggers a refresh (refreshAfterWrite in Caffeine).',
    {
      ...AGES,
      ...whenConfigurable('refreshAfter', 'early', 'age'),
    },
  ),
  grace: durationParam(
    0,
    'Grace period',
    'How long an expired value may be served during a refresh (stale-while-revalidate).',
    {
      ...AGES,
      ...whenConfigurable('grace'),
    },
  ),
  background: toggle(
    false,
    'Background refresh',
    'The reader that triggers a refresh also gets the cached value immediately.',
    whenConfigurable('background'),
  ),
})

const details = {
  followers: choice(
    'joined',
    'Blocked readers',
    'What readers do on a miss while another reader holds the lock.',
    followers,
    whenCoordinated('followers'),
  ),
  poll: durationParam(50, 'Poll interval', 'Time between a blocked reader’s cache lookups.', {
    ...WAITS,
    min: 20,
    ...whenConfigurable('poll', 'followers', 'polling'),
  }),
  pollJitter: ratioParam(
    0.5,
    'Poll jitter',
    'Maximum random variation of the poll interval.',
    whenConfigurable('pollJitter', 'followers', 'polling'),
  ),
  followerPatience: durationParam(
    0,
    'Lock wait timeout',
    'After this long a reader queries the database itself (proxy_cache_lock_timeout). 0 disables this.',
    {
      valueNames: { 0: 'None' },
      isZeroUnlimited: true,
      ...WAITS,
      ...whenCoordinated('followerPatience'),
    },
  ),
  sharesError: toggle(
    false,
    'Share errors',
    'If the refresh fails, all waiting readers get its error.',
    whenCoordinated('sharesError'),
  ),
  guards: choice(
    'all',
    'Locked entries',
    'Which entries need the lock to be refreshed.',
    guarded,
    whenConfigurable('guards', 'scope', 'process', 'shared'),
  ),
  refreshPause: durationParam(
    0,
    'Pause after an error',
    'Delays the next refresh after a failure, as long as a cached value can be served.',
    WAITS,
  ),
  staleIfError: durationParam(
    0,
    'Stale if error',
    'How long after expiry a value may be served when its query fails (stale-if-error).',
    AGES,
  ),
  watched: numberParam(
    1,
    '',
    'Entry shown',
    'The entry shown in views and diagrams. Numbers above the entry count select the last entry.',
    {
      min: 1,
      max: 20_000,
      limits: entryLimit,
      restarts: true,
      replays: true,
      shownWhen: ({ cacheIn, keys }) => keys !== 1 || cacheIn === 'server',
    },
  ),
  cacheIn: choice(
    'shared',
    'Cache location',
    'Whether servers share one cache or each have their own.',
    cacheLocations,
    { restarts: true },
  ),
  servers: numberParam(20, '', 'Servers', 'Number of server processes. Each read goes to a random one.', {
    min: 1,
    max: 200,
    limits: { max: 100_000, reason: 'each server has its own lock for every key' },
    restarts: true,
    within: ({ cacheIn, keys }) => ({ max: (cacheIn === 'server' ? 20_000 : 100_000) / Number(keys) }),
  }),
}

const faults = group('faults', {
  recomputeTime: durationParam(200, 'Recompute time', 'Duration of one query on an idle database.', {
    min: 5,
    max: 5000,
  }),
  database: choice('up', 'Database', 'Whether the database is up, slow or down.', {
    up: ['Up', 'Queries run at normal speed.', 'fine'],
    slow: ['Slow', 'Queries run at a quarter of normal speed.', 'caution'],
    down: ['Down', 'Every query fails within 4 ms.', 'failed'],
  }),
  cores: numberParam(50, '', 'Cores', 'Number of queries that can run concurrently at full speed.', {
    min: 1,
    max: 1000,
    scale: 'log',
  }),
  databaseKind: choice('shared', 'Overload behaviour', 'How the database handles more queries than it has cores.', {
    shared: ['Share cores', 'All queries run concurrently and slow each other down.'],
    workers: ['Queue', 'Extra queries wait, as with a connection pool.'],
  }),
  recomputeVariation: ratioParam(0, 'Query time variation', 'Maximum random deviation from the recompute time.', {
    max: 0.9,
    advanced: true,
  }),
  errorShare: ratioParam(0, 'Error rate', 'Percentage of queries that fail.', { advanced: true }),
  crashShare: ratioParam(
    0,
    'Refresher crash rate',
    'Percentage of refreshes that crash halfway without releasing their lock.',
    { advanced: true },
  ),
})

export const params = defineParams({
  ...load,
  ...loadShapes,
  ...retryParams(),
  ...mechanism,
  ...group('mechanism', details, { advanced: true }),
  ...faults,
})

export type HerdParams = Values<typeof params>

/** Returns the user's settings overridden by the selected profile, plus the total read rate. */
export const resolveCacheSettings = (values: HerdParams): HerdParams & CachePolicy & Load => ({
  ...values,
  extendsGrace: false,
  ...fixedBy(values),
  arrivalRate: (values.clients * 1000) / values.readEvery,
})
