import { NONE } from '../../../base/linked-list.ts'
import { formatDuration, type Millis } from '../../../base/units.ts'
import type { Check, Judge } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { allOf, drawChecks, type Requirement } from '../../../course/model/check.ts'
import type { HerdWorld } from '../model/world.ts'
import type { HerdParams, params } from '../params.ts'

type HerdJudge = Judge<typeof params, HerdWorld>

const maxQueries =
  (limit: number, advice: string) =>
  (): HerdJudge =>
  ({ world: { stats } }) =>
    stats.queries > limit
      ? () => `The database received ${stats.queries} queries, and the limit is ${limit}. ${advice}`
      : undefined

/** Limits the wait of every reader. Time before `from` and after `until` does not count. */
const maxWait =
  (limit: Millis, advice: string, from: Millis = 0, until: Millis = Infinity) =>
  (): HerdJudge => {
    let longest = 0
    return ({ now, world: { queries, readers, waiting } }) => {
      const row = waiting.first[0]!
      const wait = row === NONE || now > until ? 0 : now - Math.max(from, readers.since[row]!)
      if (wait <= limit) return undefined
      longest = Math.max(longest, wait)
      const since = from > 0 ? ` since the database recovered at ${formatDuration(from)}` : ''
      const idle = queries.used === 0 ? ', and no query is running' : ''
      const reader = `A reader of key-${readers.key[row]! + 1} has waited more than ${formatDuration(limit)}${since}${idle}.`
      return () => `${reader} The longest wait reached ${formatDuration(Math.ceil(longest))}. ${advice}`
    }
  }

/** Only the readers that refresh may wait. */
const nobodyWaits =
  (advice: string) =>
  (): HerdJudge =>
  ({ calls }) =>
    calls.at(-1)?.result === 'wait'
      ? `A reader was told to wait, although the cached value could be served. ${advice}`
      : undefined

/** Only a query can show that an outage has ended, so no reader may wait longer than `limit` without one. */
const keepsQuerying = (limit: Millis) => (): HerdJudge => {
  let last = { count: 0, at: 0 }
  return ({ now, world: { readers, stats, waiting } }) => {
    if (stats.queries > last.count) last = { count: stats.queries, at: now }
    const row = waiting.first[0]!
    return row !== NONE && now - Math.max(last.at, readers.since[row]!) > limit
      ? `A reader has waited for ${formatDuration(limit)} since the last query, at ${formatDuration(Math.round(last.at))}. ` +
          'If the outage had ended just after that query, it would be served too late.'
      : undefined
  }
}

const isRefreshedBy =
  (time: Millis) =>
  (): HerdJudge =>
  ({ now, world: { cache } }) =>
    now >= time && cache.storedAt[0] === 0
      ? `The value has not been replaced by ${formatDuration(time)}. One reader must refresh it without delay.`
      : undefined

const withinGrace =
  (): HerdJudge =>
  ({ calls, params: { grace }, world: { violations } }) => {
    if (violations.age === 0) return undefined
    return () => {
      const served = calls.filter(({ method, result }) => method === 'read' && result === 'serve')
      const stalest = served.reduce((max, { args: [, expiresAt], time }) => Math.max(max, time - Number(expiresAt)), 0)
      return (
        `Readers got a value that had been stale for up to ${formatDuration(Math.ceil(stalest - grace))} ` +
        `more than the grace period of ${formatDuration(grace)}. After expiresAt + grace, readers must refresh or wait.`
      )
    }
  }

interface Case {
  readonly set?: Partial<HerdParams>
  readonly acts?: readonly PlannedAct[]
  readonly until: Millis
}

/** Unless a run says otherwise, it has 100 reads per second, and a query takes 200 ms. */
const run = (
  situation: string,
  { acts = [], set, until }: Case,
  ...factories: readonly (() => HerdJudge)[]
): Check<typeof params, HerdWorld> => ({
  situation,
  preset: 'expiry',
  fixed: { clients: 1000, grace: 2000, ...set },
  acts,
  until,
  createJudge: () => allOf(factories.map((create) => create())),
})

const purge = (at: Millis): PlannedAct => ({ at, do: 'purge' })
const COALESCE = 'While one reader refreshes a key, the others can wait or take the stale value.'

const otherQueryTimes = drawChecks(1, (between) => {
  const recomputeTime = 10 * between(40, 70)
  const first = between(100, 400)
  const second = first + 3 * recomputeTime
  return run(
    `The cache is purged twice, and a query takes ${formatDuration(recomputeTime)}.`,
    { set: { recomputeTime, clients: 150 }, acts: [purge(first), purge(second)], until: second + 3 * recomputeTime },
    maxQueries(4, COALESCE),
    maxWait(2 * recomputeTime, 'One reader must refresh a missing value without delay.'),
  )
})

const repeatedCrashes = drawChecks(1, (between) => {
  const recomputeTime = 10 * between(15, 18)
  const times = [between(100, 400), between(2000, 2400)]
  return run(
    `Twice, the cache is purged and the first reader to refresh crashes. A query takes ${formatDuration(recomputeTime)}.`,
    { set: { recomputeTime, clients: 200 }, acts: times.flatMap((at) => [{ at, do: 'kill' }, purge(at)]), until: 4200 },
    maxWait(7 * recomputeTime, 'Derive the time after which another reader takes over from queryTime.'),
    maxQueries(6, 'Only one of the waiting readers needs to take over.'),
  )
})

/** Every refresh fails, so the value stays stale. Each run lasts until `margin` after the end of the grace period. */
function expiriesInOutage(margin: Millis, createJudge: (graceEnd: Millis) => () => HerdJudge) {
  const expiry = (ttl: Millis, grace: Millis, clients: number) =>
    run(
      `The value expires at ${formatDuration(ttl)} while the database is down.`,
      { set: { ttl, grace, database: 'down', clients }, until: ttl + grace + margin },
      createJudge(ttl + grace),
    )
  const drawn = drawChecks(2, (between, turn) => {
    const grace = 100 * (turn === 0 ? between(1, 3) : between(30, 40))
    return expiry(100 * between(5, 9), grace, 200)
  })
  return [expiry(1000, 800, 300), ...drawn]
}

/** Few clients keep the waiting readers, and so the time of a check, small. */
const longOutages = drawChecks(1, (between) => {
  const firstEnd = 100 * between(70, 80)
  const second = firstEnd + 3500
  const secondEnd = second + 100 * between(35, 45)
  const outage = (from: Millis, to: Millis): readonly PlannedAct[] => [
    { at: from, set: { database: 'down' } },
    purge(from),
    { at: to, set: { database: 'up' } },
  ]
  const advice = 'A pause that grows after each failure needs a cap, and must start again after a success.'
  return run(
    `The cache is empty while the database is down for ${formatDuration(firstEnd)}, and again from ${formatDuration(second)} on.`,
    {
      set: { clients: 40, patience: 3500 },
      acts: [...outage(0, firstEnd), ...outage(second, secondEnd)],
      until: secondEnd + 3500,
    },
    maxQueries(Math.ceil((25 * (firstEnd + secondEnd - second)) / 2000), 'Pause after a failed refresh.'),
    maxWait(2000, advice, firstEnd, second),
    maxWait(2000, advice, secondEnd),
  )
})

/** Until the last seconds, readers give up quickly, so that few of them poll. */
const minuteOutage = run(
  'The cache is empty, and the database stays down for over a minute.',
  {
    set: { database: 'down', clients: 40, patience: 100 },
    acts: [purge(0), { at: 60_000, set: { clients: 20, patience: 2500 } }],
    until: 66_000,
  },
  keepsQuerying(2000),
)

export const rules: readonly Requirement<typeof params, HerdWorld>[] = [
  {
    key: 'hits',
    title: 'A fresh value is served from the cache',
    checks: [
      run(
        'The value is fresh for another minute.',
        { set: { ttl: 60_000, clients: 200 }, until: 3000 },
        maxQueries(1, 'A value that is far from its expiry needs no refresh.'),
        nobodyWaits('It has not expired.'),
      ),
    ],
  },
  {
    key: 'crowd',
    title: 'An expiry under 10,000 clients causes at most 10 queries',
    checks: [
      run(
        '10,000 clients read a value every 10 s. It expires at 0.1 s.',
        { set: { clients: 10_000 }, acts: [{ at: 100, do: 'expire' }], until: 700 },
        maxQueries(10, COALESCE),
        isRefreshedBy(700),
      ),
      run(
        'The TTL of 5 s passes twice under light traffic. The grace period is 10 s.',
        { set: { clients: 200, grace: 10_000 }, until: 11_000 },
        maxQueries(20, 'A value that was just cached needs no refresh.'),
        isRefreshedBy(6000),
      ),
    ],
  },
  {
    key: 'stale',
    title: 'During the grace period, only a reader that refreshes waits',
    checks: [
      run(
        'The value expires at 0.5 s. A query takes 1 s, and the grace period is 2 s.',
        { set: { recomputeTime: 1000, ttl: 60_000 }, acts: [{ at: 500, do: 'expire' }], until: 2000 },
        nobodyWaits('A stale value is usable until expiresAt + grace.'),
        isRefreshedBy(2000),
      ),
      ...expiriesInOutage(-50, (graceEnd) => nobodyWaits(`The grace period lasts until ${formatDuration(graceEnd)}.`)),
    ],
  },
  {
    key: 'cold',
    title: 'A cold cache takes at most two queries and two query times to fill',
    checks: [
      run(
        'The cache is purged at 0.1 s, and a query takes 200 ms.',
        { acts: [purge(100)], until: 800 },
        maxQueries(2, COALESCE),
        maxWait(400, 'One reader must refresh a missing value without delay.'),
      ),
      run(
        'The cache is purged at 0.1 s, and again at 0.42 s. A query takes 200 ms.',
        { acts: [purge(100), purge(420)], until: 1000 },
        maxWait(400, 'A refresh that has succeeded must not delay the next one.'),
      ),
      ...otherQueryTimes,
    ],
  },
  {
    key: 'keys',
    title: 'The refresh of one key does not delay another',
    checks: [
      run(
        'Eight keys are purged at 0.1 s, and a query takes 200 ms.',
        { set: { keys: 8, clients: 3000 }, acts: [purge(100)], until: 800 },
        maxQueries(16, COALESCE),
        maxWait(400, 'Different keys can be refreshed at the same time.'),
      ),
      run(
        '24 keys are purged at 0.1 s, and a query takes 400 ms.',
        { set: { keys: 24, clients: 1200, recomputeTime: 400 }, acts: [purge(100)], until: 1300 },
        maxQueries(48, COALESCE),
        maxWait(800, 'Different keys can be refreshed at the same time.'),
      ),
    ],
  },
  {
    key: 'crash',
    title: 'If the refresher crashes, readers wait at most seven query times',
    checks: [
      run(
        'The cache is purged, and the first reader to refresh crashes. A query takes 200 ms.',
        { set: { clients: 500 }, acts: [{ at: 100, do: 'kill' }, purge(100)], until: 1900 },
        maxWait(1400, 'A crashed reader never calls onRefreshEnd(), so another must take over in time.'),
        maxQueries(3, 'Only one of the waiting readers needs to take over.'),
      ),
      ...repeatedCrashes,
      run(
        'Four keys expire every 300 ms, with no grace period. One refresher crashes. A query takes 200 ms.',
        { set: { keys: 4, ttl: 300, grace: 0, clients: 400 }, acts: [{ at: 100, do: 'kill' }], until: 2400 },
        maxWait(1400, 'Another reader must take over in time, whatever happens to the other keys.'),
      ),
    ],
  },
  {
    key: 'slow',
    title: 'A query that takes 50% longer than usual is not repeated',
    checks: [
      // Three queries share two cores.
      run(
        'Three keys are purged. queryTime is 1 s, but the busy database needs up to 1.5 s.',
        { set: { keys: 3, cores: 2, recomputeTime: 1000, clients: 300, ttl: 60_000 }, acts: [purge(100)], until: 2000 },
        maxQueries(3, 'The first refresh of this key was slow, but it had not crashed.'),
      ),
      run(
        'Three keys are purged. queryTime is 5 s, but the busy database needs up to 7.5 s.',
        {
          set: { keys: 3, cores: 2, recomputeTime: 5000, clients: 60, ttl: 60_000, patience: 100 },
          acts: [purge(0)],
          until: 7500,
        },
        maxQueries(3, 'The first refresh of this key was slow, but it had not crashed.'),
      ),
    ],
  },
  {
    key: 'grace',
    title: 'No value is served after its grace period',
    checks: [
      ...expiriesInOutage(500, () => withinGrace),
      ...[0, 200].map((grace) =>
        run(
          `The value expires at 0.3 s. A query takes 600 ms, and the grace period is ${formatDuration(grace)}.`,
          { set: { ttl: 300, grace, recomputeTime: 600, clients: 300 }, until: 900 },
          withinGrace,
        ),
      ),
    ],
  },
  {
    key: 'outage',
    title:
      'An outage causes at most 25 queries per 2 s, and readers are served within 2 s of its end, however long it lasts',
    checks: [
      run(
        'The cache is empty, and the database fails every query at once for the first 2 s.',
        {
          set: { database: 'down', clients: 300 },
          acts: [purge(0), { at: 2000, set: { database: 'up' } }],
          until: 4200,
        },
        maxQueries(25, 'Pause after a failed refresh.'),
        maxWait(2000, 'Try again soon after a failed refresh.', 2000),
      ),
      ...longOutages,
      run(
        'The value expires at 0.1 s, and stays within its grace period while the database is down for 2 s.',
        { set: { database: 'down', ttl: 100, grace: 10_000, clients: 400 }, until: 2000 },
        maxQueries(25, 'Pause after a failed refresh, also while a stale value can be served.'),
      ),
      minuteOutage,
    ],
  },
]
