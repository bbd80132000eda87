import { describe, expect, test } from 'vitest'
import { permitCount } from '../../../src/engines/circuit-breaker/probing.ts'
import { measureTripProgress, openUntil } from '../../../src/engines/circuit-breaker/statistics.ts'
import { applyCachedTransition, cacheTransition } from '../../../src/engines/circuit-breaker/transition.ts'
import { isInWindow } from '../../../src/engines/circuit-breaker/window.ts'
import { listSteps } from '../steps.ts'
import { Driver, opened } from './driver.ts'

const stepsOf = ({ breaker }: Driver) => listSteps(breaker.trail)

describe('the values that a transition reports', () => {
  test.each([
    ['setpoint', 'count', 'sf', ['tolerates', 1, 2, 3, 2]],
    ['setpoint', 'count', 'fs', ['succeeds', 1, 2]],
    ['setpoint', 'count', 'sfff', ['opens', 3, 4, 3, 4]],
    ['setpoint', 'total', 'fsf', ['tolerates', 2, 3, 3]],
    ['setpoint', 'consecutive', 'fsf', ['tolerates', 1, 1, 3]],
    ['setpoint', 'rate', 'ssssf', ['tolerates', 1, 5, 3]],
    ['gobreaker', 'consecutive', 'sffff', ['opens', 4, 4, 4, 1]],
  ] as const)('%s by %s after the results %s', (profile, trip, results, step) => {
    const driver = new Driver(profile, {}, { trip })
    driver.calls(results, 1)
    expect(stepsOf(driver)).toEqual([['counts', step[1], step[2]], step])
  })

  test('a rate that no count can exceed has a threshold above the number of calls', () => {
    const driver = new Driver('opossum', { failureRateToOpen: 1 })
    driver.calls('ffff', 0)
    expect(stepsOf(driver).at(-1)).toEqual(['tolerates', 4, 4, 5])
  })

  test.each([
    ['setpoint', 2000],
    ['reference', 1000],
  ] as const)('%s has waited %i ms at 3 s, if it opened at 1 s and a call failed at 2 s', (profile, waited) => {
    const driver = new Driver(profile)
    const late = driver.start(0)
    opened(driver, 1000).end(late, 'failure', 2000)
    driver.admit(3000)
    expect(stepsOf(driver)).toEqual([
      ['checks', waited, 5000],
      ['tooEarly', waited, 5000],
    ])
    expect(openUntil(driver.breaker, driver.config)).toBe(8000 - waited)
  })

  test.each([
    [3, [['prolongs', 4, 3, 5000]]],
    [4, [['prolongs', 4, 4, 5000]]],
    [5, []],
  ])('the reference reports a fourth, late failure only if it reaches a threshold of %i', (failuresToOpen, steps) => {
    const driver = new Driver('reference')
    const late = driver.start(0)
    opened(driver, 1).change({ ...driver.config, failuresToOpen }, 2)
    driver.end(late, 'failure', 3)
    expect(stepsOf(driver)).toEqual(steps)
  })

  test('a late result that half-opens gobreaker reports the time since it opened', () => {
    const driver = new Driver('gobreaker')
    const late = driver.start(0)
    opened(driver, 1000).end(late, 'success', 7000)
    expect(stepsOf(driver)).toEqual([['halfOpens', 6000, 5000]])
  })

  test('an expired interval of gobreaker reports how long it lasted', () => {
    const driver = new Driver('gobreaker', { windowBuckets: 1, windowTime: 1000 }, { trip: 'rate' })
    driver.read(1200)
    driver.read(2500)
    expect(stepsOf(driver)).toEqual([['renews', 1300, 1000]])
  })

  test.each([
    ['setpoint', 's', [1, 5, 1, 2]],
    ['resilience4j', 'sfs', [1, 5, 2, 4]],
  ] as const)('%s reports the successes that it has and needs after the probes %s', (profile, results, values) => {
    const driver = opened(new Driver(profile, { probes: 5 }), 0)
    driver.calls(results, 5001)
    driver.start(5001)
    expect(stepsOf(driver)).toEqual([
      ['probe', 1, 5, results.length + 1],
      ['again', ...values],
    ])
  })

  test.each([
    ['open', ['givesUp', 2500, 2000, 10_000]],
    ['closed', ['presumes', 2500, 2000]],
  ] as const)('a half-open timeout that leads to %s reports the time spent half-open', (halfOpenThen, step) => {
    const driver = opened(new Driver('setpoint', { halfOpenLongest: 2000, openWaitGrowth: 2 }, { halfOpenThen }), 0)
    driver.start(5000)
    driver.elapse(7500)
    expect(stepsOf(driver)).toEqual([step])
  })

  test('a precomputed transition throws in a state that it does not leave', () => {
    const { breaker } = opened(new Driver('setpoint'), 0)
    expect(() => applyCachedTransition(breaker, cacheTransition('counts', 'closed.monitoring'), 0, 0)).toThrow()
  })
})

describe('the progress towards opening', () => {
  test.each([
    [false, Infinity],
    [true, 2],
  ])('with slow-call detection %s counts the calls that are still missing', (slow, slowLimit) => {
    const driver = new Driver('setpoint', {}, { slow })
    driver.end(driver.start(0), 'success', 1001)
    driver.calls('sf', 1001)
    expect(measureTripProgress(driver.breaker, driver.config, 1001)).toEqual({
      failures: 1,
      calls: 3,
      limit: 3,
      missing: 1,
      slow: Number(slow),
      slowCalls: 3,
      slowLimit,
      slowMissing: 1,
    })
  })

  test.each(['resilience4j', 'polly'] as const)('of %s omits expired results, and changes nothing', (profile) => {
    const driver = new Driver(profile, {}, { window: 'time' })
    driver.calls('f', 0)
    driver.calls('sf', 3000)
    const before = structuredClone(driver.breaker)
    const callsAt = (now: number) => measureTripProgress(driver.breaker, driver.config, now).calls
    expect([9999, 10_000, 12_999, 13_000].map(callsAt)).toEqual([3, 2, 2, 0])
    expect(driver.breaker).toEqual(before)
  })

  test.each([
    ['resilience4j', [1999, 2000]],
    ['polly', [3499, 3500]],
  ] as const)('of %s includes results from its oldest bucket on', (profile, times) => {
    const driver = new Driver(profile, {}, { window: 'time' })
    for (const now of [500, 3500, 11_500]) driver.call('success', now)
    expect(times.map((time) => isInWindow(driver.breaker.window, time))).toEqual([false, true])
  })

  test('has no wait or permit limit where none applies', () => {
    const { breaker, config } = new Driver('reference')
    expect([openUntil(breaker, config), permitCount(breaker, config)]).toEqual([Infinity, Infinity])
  })
})

describe('the counters', () => {
  test('count each call once, and each change of state', () => {
    const driver = new Driver('setpoint', { probesToClose: 1 }, { slow: true })
    const late = driver.start(0)
    driver.end(driver.start(0), 'success', 1001)
    driver.calls('ifff', 1001)
    driver.admit(1002)
    driver.end(late, 'success', 1003)
    driver.calls('s', 6001)
    expect(driver.breaker).toMatchObject({ total: 8, successes: 2, failed: 3, ignored: 1, rejected: 1, late: 1 })
    expect(driver.breaker).toMatchObject({ slow: 1, inFlight: 0, transitions: 3, hasFailed: true, lastFailure: 1001 })
  })

  test('have no negative number in flight after a result without an admission', () => {
    const driver = new Driver('setpoint')
    driver.end({ generation: 0, at: 0 }, 'success', 0)
    expect(driver.breaker).toMatchObject({ inFlight: 0, probesInFlight: 0, hasFailed: false })
  })

  test.each([
    ['reference', { hasFailed: false, successes: 0 }],
    ['setpoint', { hasFailed: true, successes: 1 }],
  ] as const)('of %s after a reset', (profile, counters) => {
    const driver = new Driver(profile)
    driver.calls('sf', 1)
    driver.reset(2)
    expect(driver.breaker).toMatchObject({ ...counters, transitions: 0 })
  })

  test.each(['forceOpen', 'disable'] as const)('do not change when %s is repeated', (override) => {
    const driver = new Driver('setpoint')
    driver[override](1)
    driver[override](2)
    expect(stepsOf(driver)).toEqual([])
    expect(driver.breaker).toMatchObject({ transitions: 1, since: 1 })
  })
})
