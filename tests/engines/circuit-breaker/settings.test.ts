import { describe, expect, test } from 'vitest'
import { createBreakerConfig } from '../../../src/engines/circuit-breaker/configuration.ts'
import { backoffWait, requiredProbeCount } from '../../../src/engines/circuit-breaker/policy.ts'
import { Driver, opened } from './driver.ts'
import { testSettings } from './settings.ts'

describe('a setting that depends on another', () => {
  test.each([
    ['count', 'calls', 8],
    ['count', 'time', 20],
    ['consecutive', 'calls', 20],
    ['total', 'calls', 20],
  ] as const)('a threshold of 20 by %s, with a window of 8 by %s, becomes %i', (trip, window, failuresToOpen) => {
    const config = createBreakerConfig('setpoint', { ...testSettings, failuresToOpen: 20 }, { trip, window })
    expect(config.failuresToOpen).toBe(failuresToOpen)
  })

  test.each([
    ['setpoint', { openWaitLongest: 1000 }, { openWaitLongest: 5000 }],
    ['resilience4j', { windowTime: 2500 }, { windowTime: 3000, windowBuckets: 3 }],
    ['resilience4j', { windowTime: 0, probes: 0, minimumCalls: 0 }, { windowTime: 1000, probes: 1, minimumCalls: 1 }],
    ['polly', { windowTime: 0 }, { windowTime: 500 }],
    ['polly', { windowTime: 199 }, { windowTime: 199, windowBuckets: 1 }],
    ['polly', { windowTime: 200 }, { windowTime: 200, windowBuckets: 10 }],
    ['hystrix', { windowTime: 100 }, { windowTime: 500, windowBuckets: 1 }],
    ['hystrix', { windowTime: 10_000 }, { windowTime: 10_000, windowBuckets: 20 }],
    ['opossum', { windowTime: 0 }, { windowTime: 10_000 }],
    ['opossum', { windowTime: 3000 }, { windowTime: 3000 }],
  ] as const)('%s turns %o into %o', (profile, given, used) => {
    expect(createBreakerConfig(profile, { ...testSettings, ...given })).toMatchObject(used)
  })

  test.each([
    ['setpoint', { trip: 'count' }, true],
    ['setpoint', { trip: 'rate' }, true],
    ['setpoint', { trip: 'total' }, false],
    ['setpoint', { trip: 'consecutive', slow: true }, true],
    ['reference', {}, false],
    ['gobreaker', { trip: 'rate' }, true],
    ['gobreaker', { trip: 'consecutive' }, false],
  ] as const)('%s with %o uses the window: %s', (profile, options, usesWindow) => {
    expect(createBreakerConfig(profile, testSettings, options).usesWindow).toBe(usesWindow)
  })

  test.each([
    [0, 4],
    [3, 3],
    [5, 4],
  ])('with %i permits and a minimum of 4 calls, a rate needs %i probes', (probes, needed) => {
    expect(requiredProbeCount(createBreakerConfig('setpoint', { ...testSettings, probes }))).toBe(needed)
  })

  test('a multiplier below 1 does not shorten the wait', () => {
    expect(backoffWait(createBreakerConfig('setpoint', { ...testSettings, openWaitGrowth: 0.5 }), 2)).toBe(5000)
  })
})

describe('a setting that changes during a run', () => {
  const windowAfter = (results: string, from: Partial<Driver['config']>, to: Partial<Driver['config']>) => {
    const driver = new Driver('setpoint', { failuresToOpen: 4, minimumCalls: 100, windowCalls: 4 })
    const { config } = driver
    driver.change({ ...config, ...from }, 0)
    driver.calls(results, 0)
    driver.change({ ...config, ...to }, 0)
    driver.calls('s', 0)
    return [driver.breaker.window.failures, driver.breaker.window.calls]
  }
  const byTime = { window: 'time' } as const

  test.each([
    ['a full window that shrinks keeps its latest results', 'ssssff', {}, { windowCalls: 3 }, [2, 3]],
    ['a partly filled window that grows keeps all results', 'ff', {}, { windowCalls: 8 }, [2, 3]],
    ['a window that becomes time-based starts empty', 'ff', {}, byTime, [0, 1]],
    ['a window that becomes count-based starts empty', 'ff', byTime, {}, [0, 1]],
    ['another duration empties the window', 'ff', byTime, { ...byTime, windowTime: 5000 }, [0, 1]],
    ['another number of buckets empties the window', 'ff', byTime, { ...byTime, windowBuckets: 5 }, [0, 1]],
    ['another alignment empties the window', 'ff', byTime, { ...byTime, bucketAlignment: 'withResult' }, [0, 1]],
    ['another threshold keeps the window', 'ff', byTime, { ...byTime, failuresToOpen: 9 }, [2, 3]],
  ] as const)('%s', (_, results, from, to, failuresAndCalls) => {
    expect(windowAfter(results, from, to)).toEqual(failuresAndCalls)
  })

  test('a breaker that slow calls opened still recovers under the reference, which waits from the last failure', () => {
    const driver = new Driver('setpoint', { minimumCalls: 1 }, { slow: true })
    driver.end(driver.start(0), 'success', 2000)
    driver.change(createBreakerConfig('reference', testSettings), 3000)
    expect([driver.admit(6999), driver.admit(7000)]).toEqual(['refused', 'probe'])
  })

  test('a change records no failure in a closed breaker, and keeps the last one of an open breaker', () => {
    const driver = new Driver('reference')
    driver.change(driver.config, 0)
    expect(driver.breaker.hasFailed).toBe(false)
    const late = driver.start(0)
    opened(driver, 1000).end(late, 'failure', 2000)
    driver.change(driver.config, 3000)
    expect([driver.admit(6999), driver.admit(7000)]).toEqual(['refused', 'probe'])
  })

  test.each([
    ['a completed probe keeps its permit', 's', 1],
    ['an ignored probe gives its permit back', 'i', 2],
  ] as const)('when 3 permits become a total and one is in use, %s', (_, result, free) => {
    const driver = opened(new Driver('setpoint', { probes: 3, probesToClose: 3 }), 0)
    driver.calls(result, 5000)
    driver.start(5000)
    driver.change({ ...driver.config, permits: 'total' }, 5000)
    expect([1, 2, 3].filter(() => driver.admit(5000) === 'probe')).toHaveLength(free)
  })
})

describe('the end of the wait', () => {
  test('never comes for the reference if its last failure was at time 0, which Python reads as no failure', () => {
    expect(opened(new Driver('reference'), 0).admit(60_000)).toBe('refused')
  })

  test('is left to the timer, if there is one, by calls and by reads', () => {
    const driver = opened(new Driver('setpoint', {}, { recovery: 'timer' }), 0)
    expect([driver.read(6000), driver.admit(6000)]).toEqual(['open', 'refused'])
  })
})

test.each([
  ['opossum', 1],
  ['polly', 0],
] as const)('a failed probe of %s adds %i failures to its window', (profile, added) => {
  const driver = opened(new Driver(profile), 0)
  const before = driver.breaker.window.failures
  driver.elapse(5000)
  driver.call('failure', 5001)
  expect(driver.breaker.window.failures - before).toBe(added)
})

test.each([
  ['resilience4j', 1],
  ['polly', 1],
  ['hystrix', 1],
  ['opossum', 1],
  ['gobreaker', 0],
] as const)('%s counts %i failures for a call that outlasted the window', (profile, failures) => {
  const driver = new Driver(profile, {}, { trip: 'rate', window: 'time' })
  driver.end(driver.start(0), 'failure', 20_000)
  expect(driver.breaker.window.failures).toBe(failures)
})

test.each([
  ['setpoint', 'open'],
  ['gobreaker', 'halfOpen'],
] as const)('a late result after the wait leaves %s %s', (profile, state) => {
  const driver = new Driver(profile)
  const late = driver.start(0)
  opened(driver, 1).end(late, 'success', 6000)
  expect(driver.state).toBe(state)
})

test('an ignored probe returns its own permit, and adds none', () => {
  const driver = opened(new Driver('resilience4j'), 0)
  driver.calls('i', 5001)
  expect(driver.breaker).toMatchObject({ probesSent: 0, extraPermits: 0 })
})

test('a slow call leaves a time-based window with its bucket', () => {
  const driver = new Driver('resilience4j', {}, { window: 'time' })
  driver.end(driver.start(0), 'success', 2000)
  const slowAt = (now: number): number => {
    driver.call('success', now)
    return driver.breaker.window.slow
  }
  expect([11_999, 12_000].map(slowAt)).toEqual([1, 0])
})
