// Where a formula gives a limit, the search must find the round values on either side of it.
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { SEED, sampleSize } from '../sample.ts'
import { loadPlay, searchValues } from './search.ts'

/** The largest ratio between two neighbouring round values. */
const STEP = 4 / 3 + 1e-9

const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }))
const draw = <Case>(cases: fc.Arbitrary<Case>) => fc.sample(cases, { numRuns: sampleSize(3, 60), seed: SEED })

async function search(id: string, key: string, settings: Parameters<typeof loadPlay>[1]) {
  const { breaks, holds } = searchValues(await loadPlay(id, settings), key)
  return { holds: holds?.value ?? NaN, breaks: breaks?.value ?? NaN }
}

/** Each value is on its side of the limit's bounds, give or take the slack, and within one round value of them. */
function expectAround(found: { holds: number; breaks: number }, safe: number, fatal: number, slack = 0): void {
  expect(found.holds).toBeLessThanOrEqual(safe + slack)
  expect(found.holds * STEP).toBeGreaterThanOrEqual(safe - slack)
  expect(found.breaks).toBeGreaterThanOrEqual(fatal - slack)
  expect(found.breaks / STEP).toBeLessThanOrEqual(fatal + slack)
}

test.each(draw(fc.record({ period: between(2, 30), failures: between(2, 8) })))(
  'a liveness probe every $period s allows a start of one period less than its $failures failures',
  async ({ failures, period }) => {
    const livePeriod = 1000 * period
    const found = await search('health-checks', 'slowStart', { livePeriod, liveFall: failures, replicas: 1 })
    expect(found.holds).toBeLessThanOrEqual((failures - 0.9) * livePeriod)
    expect(found.holds * STEP).toBeGreaterThanOrEqual((failures - 1) * livePeriod)
    expect(found.breaks).toBeGreaterThan((failures - 1) * livePeriod)
    expect(found.breaks / STEP).toBeLessThanOrEqual(failures * livePeriod)
  },
)

test.each(draw(fc.record({ ttl: between(3, 60), beats: between(2, 5) })))(
  'a TTL of $ttl s with $beats heartbeats allows a pause of one heartbeat less',
  async ({ beats, ttl }) => {
    const heartbeat = Math.round((1000 * ttl) / beats)
    const found = await search('distributed-lock', 'pause', { ttl: 1000 * ttl, heartbeat, latency: 2 })
    expectAround(found, 1000 * ttl - heartbeat, 1000 * ttl, heartbeat / 10)
  },
)

test.each(draw(between(2, 120)))('without heartbeats, the work may take as long as a TTL of %i s', async (ttl) => {
  const found = await search('distributed-lock', 'longWork', { ttl: 1000 * ttl, heartbeat: 0, latency: 2 })
  expectAround(found, 1000 * ttl, 1000 * ttl, 50)
})

test.each(draw(fc.record({ capacity: between(10, 500), refill: between(2, 90) })))(
  'a bucket of $capacity tokens takes that burst, and its refill of $refill/s steadily',
  async ({ capacity, refill }) => {
    expectAround(await search('rate-limiting', 'burst', { capacity, refill }), capacity, capacity + 1)
    expectAround(await search('rate-limiting', 'steadyRate', { capacity, refill }), refill, refill)
  },
)

test.each(draw(fc.record({ minimumCalls: between(10, 100), seconds: between(10, 120) })))(
  'a breaker needs the traffic that puts $minimumCalls calls into its window of $seconds s',
  async ({ minimumCalls, seconds }) => {
    const settings = { profile: 'polly', minimumCalls, windowTime: 1000 * seconds }
    const { breaks, holds } = await search('circuit-breaker', 'lowTraffic', settings)
    // A window moves by whole buckets, and can hold a call at each of its ends.
    const enough = minimumCalls / (0.9 * seconds)
    const tooFew = (minimumCalls - 1) / seconds
    expect(holds).toBeGreaterThanOrEqual(tooFew)
    expect(holds / STEP).toBeLessThanOrEqual(enough)
    expect(breaks).toBeLessThanOrEqual(enough)
    expect(breaks * STEP).toBeGreaterThanOrEqual(tooFew)
  },
)
