// A detection that is said to hold must hold at every phase of the outage, not only at those of the test runs.
import { expect, test } from 'vitest'
import { describeBreakingPoint } from '../../src/scenario/breaking-points/text.ts'
import { type Loaded, loadPlay, searchValues } from './search.ts'

const EVEN = { arrivals: 'even', simultaneous: 1, retryShare: 0, downKind: 'refusing', callTimeout: 0, sectionTime: 0 }
const loadBreaker = (settings: Loaded['scenario']['params']): Promise<Loaded> =>
  loadPlay('circuit-breaker', {
    ...EVEN,
    profile: 'resilience4j',
    slowAfter: 60_000,
    serviceTime: 400,
    workers: 50,
    ...settings,
  })

test.each([2.5, 5])('at %s calls a second, an outage as long as the window can be missed', async (arrivalRate) => {
  const window = { window: 'time', windowTime: 30_000, minimumCalls: 4, failureRateToOpen: 1 }
  const { breaks, holds } = searchValues(await loadBreaker({ ...window, arrivalRate }), 'openingTime')
  expect([holds?.value, breaks?.value]).toEqual([40_000, 25_000])
})

test('Hystrix needs time for its next snapshot', async () => {
  const window = { profile: 'hystrix', windowTime: 10_000, minimumCalls: 20, failureRateToOpen: 0.48, arrivalRate: 20 }
  expect(searchValues(await loadBreaker(window), 'openingTime').holds?.value).toBeGreaterThan(4800 + 500)
})

test('low traffic must replace enough of a window that is full of successful calls', async () => {
  const window = { window: 'calls', windowCalls: 100, minimumCalls: 10, failureRateToOpen: 0.5 }
  const { breaks, holds } = searchValues(await loadBreaker(window), 'lowTraffic')
  // The outage lasts 300 s. A full window needs 50 failures, and an empty one needs 10.
  expect([holds?.value, breaks?.value]).toEqual([0.2, 0.025])
})

test('an ejection that needs all of the outage is not said to be detected', async () => {
  const pool = { guard: 'outlier', errorsInRow: 5, mostEjected: 1, backends: 4, balance: 'roundRobin', tries: 1 }
  const loaded = await loadPlay('api-gateway', { ...pool, arrivalRate: 4, serviceTime: 10 })
  // The fifth request can reach the backend 5 s into the outage, and its response comes later still.
  expect(searchValues(loaded, 'failingBackend').holds?.value).toBeGreaterThan(5000)
})

test('a value that holds by chance says so', async () => {
  const loaded = await loadBreaker({ window: 'calls', windowCalls: 10, minimumCalls: 10, arrivalRate: 0.2 })
  const { dependsOn } = describeBreakingPoint(loaded.lab, searchValues(loaded, 'scatteredErrors'))
  expect(dependsOn).toContain('passed all 32 test runs can still fail by chance')
})

test('successes that are still in flight do not hide a series of errors', async () => {
  const rule = { profile: 'setpoint', trip: 'consecutive', failuresToOpen: 5, arrivalRate: 15, serviceVariation: 0.2 }
  // Among 1,800 independent results, five errors in a row have a chance of 37% at a rate of 20%, and of 2% at 10%.
  expect(searchValues(await loadBreaker(rule), 'scatteredErrors').holds?.value).toBeLessThanOrEqual(0.1)
})

test('the same goes for a series of errors that ejects a backend', async () => {
  const pool = { guard: 'outlier', errorsInRow: 5, mostEjected: 1, backends: 1, tries: 1, workers: 50 }
  const loaded = await loadPlay('api-gateway', { ...pool, arrivals: 'even', arrivalRate: 10, serviceTime: 400 })
  // Among 600 independent results, five errors in a row have a chance of 14% at a rate of 20%.
  expect(searchValues(loaded, 'scatteredErrors').holds?.value).toBeLessThanOrEqual(0.1)
})
