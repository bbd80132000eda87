import { describe, expect, test } from 'vitest'
import type { Challenge } from '../../../src/contract/challenge.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { thunderingHerd } from '../../../src/labs/thundering-herd/lab.ts'
import type { HerdParams } from '../../../src/labs/thundering-herd/params.ts'
import type { probes } from '../../../src/labs/thundering-herd/probes.ts'
import { presetScenario, type Scenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { runnerOf } from '../runner.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(thunderingHerd)

/** Returns a function that advances to a time and reads all probes. */
function createProbeReader(scenario: Scenario) {
  const run = startRun(lab, scenario)
  return (time: number) => {
    run.advance({ time, event: Infinity })
    const values = Object.entries(lab.probes).map(([name, { read }]) => [
      name,
      read(run.world as never, run.params as never, time),
    ])
    return Object.fromEntries(values) as Record<keyof typeof probes, number>
  }
}
const preset = (key: string) => createProbeReader(presetScenario(lab, key))
const first = presetScenario(lab)
/** The key expires at 1 s. */
const expiring = (set: Partial<HerdParams>, ...acts: PlannedAct[]) =>
  createProbeReader({ ...first, params: { ...first.params, ...set }, acts: [{ at: 1000, do: 'expire' }, ...acts] })

describe('presets', () => {
  test('a lock enabled during a stampede has no effect until the old queries are killed', () => {
    const at = preset('publish')
    const { served } = at(3000)
    expect(at(20_199).served).toBe(served)
    expect(at(20_201)).toMatchObject({ waiting: 0, running: 0 })
  })

  test('a crash blocks readers for the lock TTL, and a TTL shorter than the query allows four queries', () => {
    const at = preset('holder')
    expect(at(10_000).recovery).toBeCloseTo(4200)
    expect(at(16_000).recovery).toBeCloseTo(1200)
    expect(at(22_000).mostAtOnce).toBe(4)
  })

  test('a lock keeps an outdated value for a whole TTL; with a lease no read is outdated', () => {
    const at = preset('write')
    const { outdated } = at(11_000)
    expect(outdated).toBeGreaterThan(2400)
    expect(at(18_000).outdated).toBe(outdated)
  })
})

describe('profiles', () => {
  const HERD = 'a herd'
  test.each([
    ['aside', HERD, HERD],
    ['singleflight', 20, 20],
    ['leases', 1, 1],
    ['memcached', 1, 1],
    ['xfetch', HERD, HERD],
    ['symfony', 20, 20],
    ['rails', 1, HERD],
    ['varnish', 1, 1],
    ['nginx', HERD, 1],
    ['nginxStale', 1, 1],
  ] as const)('%s: an expiry costs %s, a purge %s', (profile, ...expected) => {
    const costs = [[], [{ at: 1000, do: 'purge' }]].map((acts) => expiring({ profile }, ...acts)(1500).queries)
    expect(costs.map((queries) => (queries > 400 ? HERD : queries))).toEqual(expected)
  })

  test('no reader waits with Varnish, and only the refresher waits with Rails', () => {
    expect(expiring({ profile: 'varnish' })(1500).waited).toBe(0)
    expect(expiring({ profile: 'rails' })(1500).waited).toBe(1)
  })

  test('nginx waiters take 500 ms for a 200 ms query', () => {
    expect(expiring({ profile: 'nginx' }, { at: 1000, do: 'purge' })(2000).slowest).toBe(500)
  })

  test('singleflight shares an error with all waiters, whereas a lock lets the next one retry', () => {
    const killed = { at: 1100, do: 'killAll' }
    expect(expiring({ profile: 'singleflight' }, killed)(1100).waiting).toBe(0)
    expect(expiring({ scope: 'shared' }, killed)(1500)).toMatchObject({ failed: 1, queries: 2 })
  })

  test('Caffeine reloads once in each server, and no reader waits', () => {
    const params = { ...first.params, profile: 'caffeine', cacheIn: 'server' }
    expect(createProbeReader({ ...first, params })(6000)).toMatchObject({ queries: 20, waited: 0 })
  })
})

test('a queueing database returns the first value as fast as an idle one', () => {
  expect(expiring({ databaseKind: 'workers' })(3000).queries).toBeLessThan(250)
})

test('stale-if-error hides an outage for its time and no longer', () => {
  const at = expiring({ database: 'down', staleIfError: 1000 })
  expect(at(1999).failed).toBe(0)
  expect(at(2100).failed).toBeGreaterThan(50)
})

test('pausing after an error reduces queries to a failed database', () => {
  expect(expiring({ profile: 'varnish', database: 'down', refreshPause: 500 })(3000).queries).toBe(4)
})

test('waiting readers and queries are capped', () => {
  const { running, waiting } = expiring({ clients: 100_000, readEvery: 5000 })(3000)
  expect(waiting).toBeLessThanOrEqual(30_000)
  expect(running).toBeLessThan(30_200)
})

const early = { scope: 'shared', early: 'age', refreshAfter: 2000, background: true } as const
test.each<[string, Partial<HerdParams>]>([
  ['fresh', { profile: 'varnish' }],
  ['fresh', { scope: 'shared' }],
  ['fresh', { profile: 'xfetch' }],
  ['crash', { ...early, lockTtl: 2000 }],
  ['crash', { ...early, scope: 'none' }],
  ['spread', { ttlJitter: 0.3 }],
  ['spread', { ttlJitter: 0.6 }],
])('the challenge %s is not solved by %o', (key, set) => {
  const challenge = lab.challenges.find((one) => one.key === key) as unknown as Challenge<never>
  expect(challenge.seeds.every((seed) => runChallenge(lab, challenge, set as never, seed).passed)).toBe(false)
})

test('fast failures do not count as recovery', () => {
  const at = expiring({ scope: 'shared', database: 'down' }, { at: 3000, set: { database: 'up' } })
  expect(at(2900).recovery).toBeNaN()
  expect(at(4000).recovery).toBeCloseTo(2200, -2)
})

test('jitter spreads the polls of readers that arrived together', () => {
  const crowd = { at: 1000, do: 'crowd', with: { spread: 0 } }
  const polling = { clients: 1000, readEvery: 600_000, scope: 'shared', followers: 'polling', poll: 1000 } as const
  const waiting = (pollJitter: number) =>
    [1499, 1999, 2500].map(expiring({ ...polling, pollJitter }, crowd)).map((at) => Math.round(at.waiting / 100) * 100)
  expect(waiting(0)).toEqual([1000, 1000, 0])
  expect(waiting(0.5)).toEqual([1000, 500, 0])
})

test('the state machine follows the selected entry without affecting reads', () => {
  const { play, taken } = runnerOf(lab, lab.model)
  const watching = (watched: number) => play(1000, { keys: 2, watched }, [{ at: 100, do: 'write' }])
  const written = watching(1)
  const other = watching(2)
  expect([taken(written, 'entry.drops'), taken(other, 'entry.drops')]).toEqual([1, 0])
  expect([other.position, other.world.reads]).toEqual([written.position, written.world.reads])
})

test('a write deletes its own key in every server, and no other', () => {
  const write = { at: 100, do: 'write', with: { key: 2 } }
  const { world } = runnerOf(lab, lab.model).play(100, { keys: 3, servers: 2, cacheIn: 'server' }, [write])
  expect([...world.versions]).toEqual([1, 2, 1])
  expect([...world.cache.version]).toEqual([1, 0, 1, 1, 0, 1])
})

test('waiting readers get a result whose lease has expired', () => {
  const { failed, slowest } = expiring({ scope: 'lease', lockTtl: 150 })(7000)
  expect(failed).toBe(0)
  expect(slowest).toBeLessThanOrEqual(200)
})

test('a result with an invalidated lease reaches only reads from before the write', () => {
  const at = expiring({ scope: 'lease' }, { at: 1100, do: 'write' })
  const { waiting } = at(1100)
  expect(at(1250)).toMatchObject({ waited: waiting, outdated: 0 })
})

describe('Rails race_condition_ttl', () => {
  const rails = (set: Partial<HerdParams>, ...acts: PlannedAct[]) =>
    createProbeReader({ ...first, params: { ...first.params, profile: 'rails', ...set }, acts })

  test('a 30 s outage causes 3 queries, as in ActiveSupport 6.1.7', () => {
    expect(rails({ database: 'down' })(30_000).queries).toBe(3)
  })

  test('one reader takes over after a crash', () => {
    expect(rails({}, { at: 1000, do: 'kill' })(20_000)).toMatchObject({ queries: 2, mostAtOnce: 1 })
  })

  test('a newly stored value ends the extension left by a failed refresh', () => {
    const at = rails(
      { database: 'down', clients: 100 },
      { at: 6000, set: { database: 'up' } },
      { at: 6000, do: 'purge' },
    )
    expect(at(9000).queries + 1).toBe(at(14_000).queries)
  })
})
