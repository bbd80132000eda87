import { describe, expect, test } from 'vitest'
import { createBreakerConfig } from '../../../src/engines/circuit-breaker/configuration.ts'
import { Driver, opened } from './driver.ts'
import { testSettings } from './settings.ts'
import { getBreakerStatistics } from './statistics.ts'

describe('half-open', () => {
  test('the reference allows any number of probes, and the first success closes', () => {
    const driver = opened(new Driver('reference'), 1)
    const herd = Array.from({ length: 50 }, () => driver.start(6000))
    expect(driver.breaker.probesInFlight).toBe(50)
    driver.end(herd[0] as never, 'success', 6001)
    expect(driver.state).toBe('closed')
  })

  test.each(['polly', 'hystrix', 'opossum'] as const)('%s allows exactly one probe', (profile) => {
    const driver = opened(new Driver(profile, { probes: 5, probesToClose: 5 }), 0)
    driver.elapse(5000)
    const trial = driver.start(5001)
    expect(driver.admit(60_000)).toBe('refused')
    driver.end(trial, 'success', 60_001)
    expect(driver.state).toBe('closed')
  })

  test('a changed permit count applies immediately', () => {
    const driver = opened(new Driver('setpoint', { probes: 1, probesToClose: 3 }), 0)
    const first = driver.start(5000)
    expect(driver.admit(5000)).toBe('refused')
    driver.change({ ...driver.config, probes: 2 }, 5001)
    const second = driver.start(5001)
    driver.change({ ...driver.config, probes: 1 }, 5002)
    driver.end(first, 'success', 5003)
    expect(driver.admit(5003)).toBe('refused')
    driver.end(second, 'success', 5004)
    expect(driver.admit(5004)).toBe('probe')
  })

  test('completed probes close the breaker when the success threshold is lowered', () => {
    const driver = opened(new Driver('gobreaker', { probes: 3 }), 0)
    for (let call = 0; call < 2; call += 1) driver.call('success', 5001)
    driver.change({ ...driver.config, probes: 2, probesToClose: 2 }, 5002)
    expect(driver.state).toBe('closed')
  })

  test('gobreaker admits maxRequests and needs that many successes', () => {
    const driver = opened(new Driver('gobreaker', { probes: 3, probesToClose: 1 }), 0)
    const trials = [driver.start(5001), driver.start(5001), driver.start(5001)]
    expect(driver.admit(5001)).toBe('refused')
    driver.end(trials[0] as never, 'success', 5002)
    driver.end(trials[1] as never, 'success', 5002)
    expect(driver.admit(5002)).toBe('refused')
    expect(driver.state).toBe('halfOpen')
    driver.end(trials[2] as never, 'success', 5002)
    expect(driver.state).toBe('closed')
  })

  test('gobreaker opens again on any failure', () => {
    const driver = opened(new Driver('gobreaker', { probes: 3 }), 0)
    driver.calls('ss', 5001)
    driver.call('failure', 5002)
    expect(driver.edges).toEqual(['reopens'])
  })

  test('gobreaker treats a maxRequests of 0 as 1', () => {
    expect(createBreakerConfig('gobreaker', { ...testSettings, probes: 0 }).probes).toBe(1)
  })

  test.each([
    ['fffff', 'open'],
    ['ssfff', 'open'],
    ['fffss', 'open'],
    ['ffsss', 'closed'],
    ['sssss', 'closed'],
    ['ffff', 'halfOpen'],
  ])('with a threshold of 60%%, resilience4j’s five probes %s leave it %s', (outcomes, state) => {
    const driver = opened(new Driver('resilience4j', { probes: 5, minimumCalls: 5, failureRateToOpen: 0.6 }), 0)
    driver.calls(outcomes, 5001)
    expect(driver.state).toBe(state)
  })

  test.each([
    [1, 'closed'],
    [2, 'open'],
  ])('with a slow-call threshold of 50%%, %i slow probes out of four leave resilience4j %s', (slow, state) => {
    const driver = opened(new Driver('resilience4j', { probes: 4 }), 0)
    const probes = Array.from({ length: 4 }, () => driver.start(5001))
    for (const [i, probe] of probes.entries()) driver.end(probe, 'success', i < 4 - slow ? 5002 : 7000)
    expect(driver.state).toBe(state)
  })

  test('a breaker that slow calls opened recovers after its wait is set to start at the last failure', () => {
    const driver = new Driver('resilience4j')
    for (const call of Array.from({ length: 4 }, () => driver.start(0))) driver.end(call, 'success', 2000)
    driver.change({ ...driver.config, waitFrom: 'lastFailure' }, 3000)
    expect([driver.admit(6999), driver.admit(7001)]).toEqual(['refused', 'probe'])
  })

  test('resilience4j decides half-open early at min(permits, minimum)', () => {
    const driver = opened(new Driver('resilience4j', { probes: 10, minimumCalls: 4 }), 0)
    driver.calls('sss', 5001)
    expect(driver.state).toBe('halfOpen')
    driver.call('success', 5001)
    expect(driver.state).toBe('closed')
  })

  test('resilience4j decides half-open by the rate, not by the first failure', () => {
    const driver = opened(new Driver('resilience4j', { probes: 5, minimumCalls: 100 }), 0)
    driver.calls('ffsss', 5001)
    expect(driver.edges).toEqual(['closes'])
    expect(driver.numbers).toEqual([3, 5, 3, 0])
  })

  test('resilience4j opens again when the slow probes reach their rate', () => {
    const driver = opened(new Driver('resilience4j', { probes: 2, slowAfter: 100 }), 0)
    const slow = [driver.start(5001), driver.start(5001)]
    driver.end(slow[0] as never, 'success', 5101)
    driver.end(slow[1] as never, 'success', 5102)
    expect(driver.edges).toEqual(['reopens'])
    expect(driver.numbers).toEqual([1, 2, 1, 5000])
  })

  test('resilience4j spends permits: a probe that ends frees none', () => {
    const driver = opened(new Driver('resilience4j', { probes: 3, minimumCalls: 3 }), 0)
    driver.calls('ss', 5001)
    driver.start(5001)
    expect(driver.admit(5001)).toBe('refused')
  })
})

describe('results that arrive late', () => {
  test.each(['setpoint', 'gobreaker'] as const)('%s drops a result of an earlier state', (profile) => {
    const driver = new Driver(profile)
    const late = driver.start(0)
    opened(driver, 1)
    driver.start(5002)
    driver.end(late, 'failure', 5003)
    expect(driver.state).toBe('halfOpen')
    expect(driver.breaker.late).toBe(1)
  })

  test.each(['reference', 'polly', 'hystrix', 'opossum'] as const)('%s closes on a success sent before', (profile) => {
    const driver = new Driver(profile)
    const late = driver.start(0)
    opened(driver, 1)
    driver.elapse(5001)
    driver.start(5002)
    driver.end(late, 'success', 5003)
    expect(driver.state).toBe('closed')
  })

  test('resilience4j counts a late result among the probes', () => {
    const driver = new Driver('resilience4j', { probes: 2, slowAfter: 60_000 })
    const late = [driver.start(0), driver.start(0)]
    opened(driver, 1)
    driver.start(5002)
    for (const ticket of late) driver.end(ticket, 'success', 5003)
    expect(driver.state).toBe('closed')
  })

  test('only the reference profile restarts the wait on a late failure', () => {
    const profiles = ['reference', 'resilience4j', 'polly', 'hystrix', 'opossum'] as const
    const prolonging = profiles.filter((profile) => {
      const driver = new Driver(profile)
      const late = driver.start(0)
      opened(driver, 1)
      driver.end(late, 'failure', 4000)
      return driver.edges.includes('prolongs')
    })
    expect(prolonging).toEqual(['reference'])
  })
})

describe('ignored results', () => {
  test.each(['setpoint', 'resilience4j', 'gobreaker'] as const)('%s releases the permit', (profile) => {
    const driver = opened(new Driver(profile, { probes: 1, probesToClose: 1, minimumCalls: 1 }), 0)
    driver.call('ignored', 5001)
    expect(driver.state).toBe('halfOpen')
    driver.call('success', 5001)
    expect(driver.state).toBe('closed')
  })

  test.each(['polly', 'opossum'] as const)('%s counts it as a success', (profile) => {
    const driver = opened(new Driver(profile), 0)
    driver.elapse(5000)
    driver.call('ignored', 5001)
    expect(driver.state).toBe('closed')
  })

  test('hystrix opens again, but does not count it while closed', () => {
    const driver = new Driver('hystrix', { minimumCalls: 1 })
    driver.calls('iiiiii', 0)
    expect(driver.state).toBe('closed')
    opened(driver, 0).call('ignored', 5001)
    expect(driver.edges).toEqual(['reopens'])
  })

  test('the reference profile stays half-open indefinitely on unexpected errors', () => {
    const driver = opened(new Driver('reference'), 1)
    driver.calls('iiiiiiii', 60_000)
    expect(driver.state).toBe('halfOpen')
  })
})

describe('state retained after closing', () => {
  test('opossum never clears its window and includes rejected calls in its rate', () => {
    const driver = opened(new Driver('opossum', { minimumCalls: 2, openWait: 100 }), 0)
    for (let i = 0; i < 10; i += 1) driver.admit(1)
    driver.elapse(100)
    driver.call('success', 101)
    expect(driver.state).toBe('closed')
    expect(driver.breaker.window.failures).toBe(2)
    expect(driver.breaker.window.calls).toBe(13)
  })

  test('opossum retains its counts after a manual close, so the next failure reopens it (circuit.js close)', () => {
    const driver = opened(new Driver('opossum', { minimumCalls: 2 }), 0)
    driver.reset(10)
    expect(driver.state).toBe('closed')
    driver.call('failure', 11)
    expect(driver.state).toBe('open')
  })

  test.each(['resilience4j', 'polly'] as const)('%s clears its counts on a manual close', (profile) => {
    const driver = opened(new Driver(profile, { minimumCalls: 2, windowCalls: 4 }), 0)
    driver.reset(10)
    driver.call('failure', 11)
    expect(driver.state).toBe('closed')
  })

  test.each(['resilience4j', 'polly', 'hystrix'] as const)('%s closes with an empty window', (profile) => {
    const driver = opened(new Driver(profile, { minimumCalls: 2, probes: 1, openWait: 100 }), 0)
    driver.call('success', 101)
    expect(driver.state).toBe('closed')
    expect(driver.breaker.window.calls).toBe(0)
  })

  test('the reference success rate includes rejected calls, and a reset clears successes', () => {
    const driver = new Driver('reference', { failuresToOpen: 1 })
    driver.calls('sf', 1)
    driver.admit(2)
    driver.admit(2)
    expect(getBreakerStatistics(driver.breaker, driver.config)).toMatchObject({
      successes: 1,
      total: 4,
      successRate: 0.25,
    })
    driver.reset(3)
    expect(getBreakerStatistics(driver.breaker, driver.config)).toMatchObject({ successes: 0, total: 4, failures: 0 })
  })

  test('every other profile divides successes by results', () => {
    const driver = new Driver('gobreaker', { failuresToOpen: 0 })
    driver.calls('sf', 1)
    driver.admit(2)
    expect(getBreakerStatistics(driver.breaker, driver.config)).toMatchObject({
      successes: 1,
      failures: 1,
      successRate: 0.5,
    })
  })
})
