import { describe, expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { healthChecks as health } from '../../../src/labs/health-checks/lab.ts'
import type { HealthParams } from '../../../src/labs/health-checks/params/index.ts'
import { begin, invariantStatus, play, playPreset, read, taken } from './run.ts'

const outage: readonly PlannedAct[] = [
  { at: 8000, do: 'dbDown' },
  { at: 38_000, do: 'heal' },
]
const fastProbes: Partial<HealthParams> = {
  dbInterval: 2000,
  readyPeriod: 2000,
  readyFall: 2,
  livePeriod: 2000,
  liveFall: 5,
}

describe('cache down', () => {
  test('a degraded service keeps its traffic, an unhealthy one loses it, and no replica is restarted', () => {
    const run = playPreset('cache-down', 13_000)
    expect(taken(run, 'flow.saysDegraded')).toBeGreaterThan(0)
    expect([read(run, 'auth'), read(run, 'orders'), read(run, 'search')]).toEqual([3, 3, 3])
    run.advance({ time: 30_000, event: Infinity })
    expect([read(run, 'auth'), read(run, 'orders'), read(run, 'search')]).toEqual([3, 0, 3])
    expect(read(run, 'restarts')).toBe(0)
    run.advance({ time: 45_000, event: Infinity })
    expect([read(run, 'auth'), read(run, 'orders'), read(run, 'search')]).toEqual([3, 3, 3])
  })
})

describe('slow database', () => {
  test('a check that times out frees its slot, checks never overlap, and late responses are ignored', () => {
    const run = playPreset('slow-database', 39_000)
    expect(run.world.audit.maxRunsInFlight).toBe(1)
    expect(taken(run, 'check.ignores')).toBeGreaterThan(20)
    expect(read(run, 'dbRun')).toBe(5)
    const skipped = run.world.replicas.reduce((sum, { checks }) => sum + (checks[1]?.skipped ?? 0), 0)
    expect(skipped).toBeGreaterThan(20)
  })

  test('a response after exactly the timeout is too late', () => {
    const run = playPreset('slow-database', 59_000)
    expect(taken(run, 'check.exceeds')).toBeGreaterThan(5)
    expect(read(run, 'available')).toBe(0)
  })
})

test('thresholds stabilize a flapping check', () => {
  const run = playPreset('flapping', 30_000)
  const before = read(run, 'removals')
  run.advance({ time: 40_000, event: Infinity })
  const after = read(run, 'removals')
  run.advance({ time: 70_000, event: Infinity })
  expect(before).toBeGreaterThan(15)
  expect(read(run, 'removals') - after).toBeLessThan(before / 5)
})

describe('liveness and dependencies', () => {
  test('liveness that checks the database restarts every replica and prolongs the outage', () => {
    const asks = play(90_000, { ...fastProbes, liveReads: 'critical' }, outage)
    const alone = play(90_000, { ...fastProbes, liveReads: 'own' }, outage)
    expect(read(asks, 'restarts')).toBeGreaterThanOrEqual(9)
    expect(read(asks, 'falseRestarts')).toBeGreaterThanOrEqual(9)
    expect(read(alone, 'restarts')).toBe(0)
    expect(read(asks, 'needless')).toBeGreaterThan(read(alone, 'needless'))
    expect(invariantStatus(asks, 'liveness')).toBeUndefined()
    expect(invariantStatus(alone, 'liveness')).toBe(true)
  })

  test('each restart in a row waits longer', () => {
    const run = begin({ ...fastProbes, liveReads: 'critical', startTime: 500 }, [{ at: 8000, do: 'dbDown' }])
    run.advance({ time: 200_000, event: Infinity })
    expect(run.world.replicas.map(({ container }) => container.backOff.wait).every((wait) => wait >= 40_000)).toBe(true)
  })
})

test('jitter keeps checks that began together from timing out together', () => {
  const run = playPreset('thundering', 31_000)
  const before = taken(run, 'check.timesOut')
  run.advance({ time: 60_000, event: Infinity })
  const settled = taken(run, 'check.timesOut')
  run.advance({ time: 90_000, event: Infinity })
  expect(before).toBeGreaterThanOrEqual(48)
  expect(taken(run, 'check.timesOut') - settled).toBeLessThan(before / 10)
  expect(read(run, 'available')).toBe(24)
})

describe('the shared dependency', () => {
  test.each([
    ['nothing', {}, 0.25, 1],
    ['a panic threshold', { panicThreshold: 0.5 }, 0, 0.01],
    ['a readiness that asks the process alone', { readyReads: 'own' }, 0, 0.01],
  ] as const)('avoidable failures with %s', (_, guard, min, max) => {
    const run = play(46_000, { ...fastProbes, ...guard }, [{ at: 6000, do: 'dbDown' }])
    expect(read(run, 'needlessShare')).toBeGreaterThanOrEqual(min)
    expect(read(run, 'needlessShare')).toBeLessThanOrEqual(max)
  })
})

describe('fault detection', () => {
  test('outlier detection catches a gray failure that checks miss', () => {
    const acts = [{ at: 10_000, do: 'gray', with: { replica: 4 } }]
    const blind = play(60_000, fastProbes, acts)
    const watched = play(60_000, { ...fastProbes, outliers: true, outlierOne: true }, acts)
    expect(read(blind, 'removals')).toBe(0)
    expect(taken(watched, 'flow.ejects')).toBeGreaterThan(0)
    expect(read(watched, 'replicaErrors')).toBeLessThan(read(blind, 'replicaErrors') / 4)
  })

  test('the orchestrator detects a crash immediately, unlike active checks', () => {
    const acts = [{ at: 10_100, do: 'kill', with: { replica: 4 } }]
    const seen = play(10_100, { ...fastProbes }, acts)
    const unseen = play(10_100, { ...fastProbes, rotationBy: 'active', startTime: 30_000 }, acts)
    expect([read(seen, 'orders'), read(unseen, 'orders')]).toEqual([2, 3])
    unseen.advance({ time: 30_000, event: Infinity })
    expect(taken(unseen, 'flow.takesOut')).toBeGreaterThan(0)
  })

  test('a leak fails the check of the process itself, and a restart heals it', () => {
    const run = play(60_000, fastProbes, [{ at: 10_000, do: 'leak', with: { replica: 4 } }])
    expect(taken(run, 'container.livenessKills')).toBe(1)
    expect(read(run, 'available')).toBe(9)
  })

  test('liveness repeatedly kills a slow-starting process that is not yet listening', () => {
    const run = play(180_000, { startTime: 40_000 }, [{ at: 30_000, do: 'restartAll' }])
    expect([read(run, 'available'), read(run, 'restarts') > 18]).toEqual([0, true])
    expect(selectCaption(health, createRunState(health as never, run as never) as never).text).toContain(
      'had not finished starting',
    )
  })

  test('without a readiness probe, traffic goes to processes that do not listen yet', () => {
    const run = (readyReads: HealthParams['readyReads']) =>
      read(play(40_000, { readyReads }, [{ at: 10_000, do: 'kill', with: { replica: 4 } }]), 'replicaErrors')
    expect(run('none')).toBeGreaterThan(run('critical') + 10)
  })

  test('without a start-up probe, a slow-starting, unresponsive process is killed repeatedly', () => {
    const slow: Partial<HealthParams> = { ...fastProbes, startTime: 20_000, starting: 'silent' }
    const acts = [{ at: 5000, do: 'restartAll' }]
    const looped = play(120_000, slow, acts)
    const patient = play(120_000, { ...slow, startupProbe: true, startupPeriod: 2000, startupFall: 15 }, acts)
    expect(read(looped, 'available')).toBe(0)
    expect(read(looped, 'restarts')).toBeGreaterThanOrEqual(27)
    expect([read(patient, 'available'), read(patient, 'restarts')]).toEqual([9, 9])
  })
})

test('the caption does not count a killed replica as available', () => {
  const { acts, params, seed } = health.presets.find(({ key }) => key === 'slow-probe')!
  const run = begin({ ...params, liveFall: 4 }, acts, seed)
  const kills = Array.from({ length: 240 }, (_, step) => {
    run.advance({ time: step * 250, event: Infinity })
    return selectCaption(health, createRunState(health, run as never) as never).text
  }).filter((text) => text.includes('killed for a restart'))
  expect(kills.join()).toContain('It is still in rotation while it shuts down.')
  expect(kills.join()).not.toContain('3 of 3 pods')
})
