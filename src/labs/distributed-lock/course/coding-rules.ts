import type { Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { drawChecks, judgeCalls, type Requirement, requirement } from '../../../course/model/check.ts'
import type { LockParams, params } from '../params/index.ts'
import { findWrongResponse } from './coding-judge.ts'

/** Two clients that each want the lock once, and retry until they have it. */
const scripted: Partial<LockParams> = {
  clients: 2,
  thinkTime: 600_000,
  workTime: 400,
  ttl: 1000,
  backoff: 'fullJitter',
  backoffBase: 200,
  backoffLongest: 200,
  restartTime: 60_000,
}

/** All clients ask at the same instant and do not retry, so no request arrives during the lease. */
const singleRequests: Partial<LockParams> = {
  clients: 3,
  acquireTimeout: 0,
  latency: 10,
  latencyDistribution: 'constant',
}

const crash: PlannedAct = { at: 300, do: 'crash' }
const pause = (at: Millis, time: Millis): PlannedAct => ({ at, do: 'pause', with: { time } })

interface Case {
  /** They follow the clients' requests at 100 ms. */
  readonly acts?: readonly PlannedAct[]
  readonly set?: Partial<LockParams>
  readonly until: Millis
  readonly checksTokens?: boolean
}

/** Every check has the same judge. Its scenario decides which mistake can show. */
const check = ({ acts = [], set, until, checksTokens = false }: Case): Check<typeof params> => ({
  preset: 'pause',
  fixed: { ...scripted, ...set },
  acts: [{ at: 100, do: 'everybody' }, ...acts],
  until,
  createJudge: judgeCalls<typeof params>((calls, { ttl }) => findWrongResponse(calls, ttl, checksTokens)),
})

const rule = (key: string, title: string, story: Case, ...drawn: readonly Check<typeof params>[]) =>
  requirement(key, title, check(story), ...drawn)

/** Each fault happens twice. Jobs last for up to several TTLs, and late messages meet later holders. */
const drawn = drawChecks(2, (between, turn) => {
  const ttl = 10 * (turn === 0 ? between(30, 50) : between(130, 180))
  const late = { late: ttl + between(100, ttl) }
  const faults = [
    { do: 'pause', with: { time: 2 * ttl } },
    { do: 'delayRenewal', with: late },
    { do: 'crash' },
    { do: 'loseRelease', with: late },
  ]
  return check({
    set: {
      clients: between(2, 3) + turn,
      thinkTime: ttl,
      workTime: ttl,
      workDistribution: 'exponential',
      ttl,
      heartbeat: 0.4 * ttl,
      guard: 'service',
      restartTime: ttl,
    },
    acts: [...faults, ...faults].map((fault, index) => ({ ...fault, at: 2 * ttl * index + between(200, ttl) })),
    until: 18 * ttl,
    checksTokens: true,
  })
})

export const rules: readonly Requirement<typeof params>[] = [
  rule('exclusive', 'One client holds the lock at a time', { until: 500 }),
  rule('release', 'A release frees the lock', { until: 1050 }),
  rule(
    'expiry',
    'A lease expires after its TTL',
    { set: singleRequests, acts: [crash], until: 1500 },
    // The last request arrives 0.5 ms after the lease has expired. The simulation has not asked isHolder() by then, so
    // acquire() must notice the expiry itself.
    check({
      set: singleRequests,
      acts: [crash, { at: 1100, set: { latency: 10.5 } }, { at: 1100, do: 'everybody' }],
      until: 1200,
    }),
  ),
  rule('denied', 'A denied request does not extend the holder’s lease', {
    set: { clients: 3 },
    acts: [crash],
    until: 2000,
  }),
  rule('tokens', 'Every grant has a higher token', {
    set: { clients: 3 },
    acts: [crash],
    until: 2500,
    checksTokens: true,
  }),
  rule('extend', 'A heartbeat restarts the TTL', {
    set: { heartbeat: 400, workTime: 3000 },
    acts: [{ at: 1900, do: 'crash' }],
    until: 3300,
  }),
  // The first holder resumes while its successor holds the lock. The successor resumes while the lock is free.
  rule('stale', 'An expired lease stays invalid', {
    set: { heartbeat: 400, workTime: 1800, guard: 'service' },
    acts: [pause(200, 2000), pause(2500, 1500)],
    until: 4500,
  }),
  rule('owner', 'Only the holder can release the lock', {
    set: { workTime: 800 },
    acts: [pause(200, 1400)],
    until: 2500,
  }),
  // A stale heartbeat arrives after the successor has crashed. Another arrives while the lock is free, just before a request.
  rule('rejected', 'A rejected heartbeat changes nothing', {
    set: { heartbeat: 400, workTime: 1000, guard: 'service' },
    acts: [
      pause(200, 2000),
      { at: 1900, do: 'crash', with: { client: 2 } },
      { at: 4000, do: 'everybody' },
      pause(4900, 1500),
      { at: 7000, do: 'everybody' },
    ],
    until: 7500,
  }),
  rule(
    'traffic',
    'It works in traffic with other TTLs',
    {
      set: {
        clients: 4,
        thinkTime: 600,
        workDistribution: 'exponential',
        ttl: 700,
        heartbeat: 300,
        guard: 'service',
        restartTime: 1000,
      },
      acts: [pause(3000, 1000), { at: 7000, do: 'crash' }, { at: 10_000, do: 'loseRelease' }, pause(14_000, 2000)],
      until: 20_000,
      checksTokens: true,
    },
    ...drawn,
  ),
]
