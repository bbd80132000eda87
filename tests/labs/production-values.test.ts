import { expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { defaults, type ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { apiGateway as coreApiGateway } from '../../src/labs/api-gateway/lab.ts'
import type { GatewayWorld } from '../../src/labs/api-gateway/model/world.ts'
import { readRequestPath } from '../../src/labs/api-gateway/view/data.ts'
import { cascadingTimeouts as coreCascadingTimeouts } from '../../src/labs/cascading-timeouts/lab.ts'
import { rateLimiting as coreRateLimiting } from '../../src/labs/rate-limiting/lab.ts'
import { limiterIndex } from '../../src/labs/rate-limiting/model/lanes.ts'
import type { LimiterWorld } from '../../src/labs/rate-limiting/model/world.ts'
import { thunderingHerd as coreThunderingHerd } from '../../src/labs/thundering-herd/lab.ts'
import { importersOf } from '../../src/scenario/config/import.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { startRun, violatedInvariant } from '../contract/running.ts'
import { withTools } from './with-tools.ts'

const apiGateway = await withTools(coreApiGateway)
const cascadingTimeouts = await withTools(coreCascadingTimeouts)
const rateLimiting = await withTools(coreRateLimiting)
const thunderingHerd = await withTools(coreThunderingHerd)

// Proxy, cache and quota settings far beyond the sliders are imported and simulated as given.

const HOUR = 3_600_000

async function runImported(lab: AnyLab, text: string, set: ParamValues, acts: readonly PlannedAct[] = []) {
  const imported = await importersOf(lab, lab)[0]!.read(text)
  if ('failed' in imported) throw new Error(imported.failed)
  const params = { ...defaults(lab.params), ...imported.set, ...set } as ParamValues
  const run = startRun(lab, { ...presetScenario(lab), acts, params })
  return (time: number) => {
    run.advance({ time, event: Infinity })
    expect(violatedInvariant(lab, run)).toBeUndefined()
    const probe = (name: string) => lab.probes[name]!.read(run.world, run.params as never, run.now)
    return { world: run.world, params: run.params, probe }
  }
}

const nginx = (servers: number, timeout: string) =>
  `upstream app { ${'server a;'.repeat(servers)} } location / { proxy_pass http://app; proxy_read_timeout ${timeout}; }`
const slowWork = { arrivalRate: 0.5, serviceTime: 75_000, serviceDistribution: 'constant', posts: 1 }

test.each([
  ['300s', true],
  ['60s', false],
])('a gateway with 20 servers, 75 s of work and a timeout of %s succeeds: %s', async (timeout, succeeds) => {
  const { probe } = (await runImported(apiGateway, nginx(20, timeout), slowWork))(200_000)
  expect([probe('answered') > 0, probe('failed') > 0]).toEqual([succeeds, !succeeds])
})

test('round robin reaches each of 300 servers, and the view summarises them', async () => {
  const { world, params } = (await runImported(apiGateway, nginx(300, '5s'), { users: 5000 }))(2000)
  expect(new Set((world as GatewayWorld).counts.sent)).toEqual(new Set([1, 2]))
  expect(Array.from((world as GatewayWorld).requests.services.reached)).toEqual((world as GatewayWorld).counts.sent)
  const { backends, rest } = readRequestPath(world as GatewayWorld, params as never, 2000)
  expect(backends.length + rest.count).toBe(300)
  expect(backends.reduce((sum, { percent }) => sum + percent, rest.percent)).toBe(100)
})

test.each([
  ['300s', true],
  ['60s', false],
])('a call chain with 75 s of work and a timeout of %s succeeds: %s', async (timeout, succeeds) => {
  const set = { depth: 2, arrivalRate: 0.1, serviceTime: 75_000, workers: 100, patience: HOUR }
  const { probe } = (await runImported(cascadingTimeouts, nginx(1, timeout), set))(600_000)
  expect([probe('answered') > 0, probe('failed') > 0]).toEqual([succeeds, !succeeds])
})

test.each([
  ['Cache-Control: max-age=900', HOUR / 4],
  ['proxy_cache_valid 200 1h;', HOUR],
  ['Cache-Control: max-age=31536000', 8760 * HOUR],
])('with %s the first query follows the whole TTL', async (text, ttl) => {
  const until = await runImported(thunderingHerd, text, { clients: 1, readEvery: ttl / 100, arrivals: 'even' })
  expect(until(ttl - 1).probe('queries')).toBe(0)
  expect(until(1.05 * ttl).probe('queries')).toBe(1)
})

test('read latencies beyond the slider’s timeout are measured', async () => {
  const set = { clients: 1, readEvery: 100_000, arrivals: 'even', recomputeTime: 75_000, patience: 300_000 }
  const { probe } = (await runImported(thunderingHerd, 'max-age=5', set))(190_000)
  expect(probe('slowest') / 75_000).toBeCloseTo(1, 2)
})

test('a daily quota is used up once a day', async () => {
  const text = 'plugins: [{ name: rate-limiting, config: { day: 500 } }]'
  const until = await runImported(rateLimiting, text, { pattern: 'none', background: 0.01, gaps: 'even' })
  const allowed = (time: number) => (until(time).world as LimiterWorld).totals.admitted[limiterIndex.fixedWindow]
  expect([allowed(24 * HOUR - 1), allowed(48 * HOUR - 1)]).toEqual([500, 1000])
})

test('a bucket that refills 100 tokens a day keeps that rate', async () => {
  const text = 'token_bucket: { max_tokens: 10, tokens_per_fill: 100, fill_interval: 86400s }'
  const until = await runImported(rateLimiting, text, { pattern: 'none', background: 0.01, gaps: 'even' })
  expect((until(24.1 * HOUR).world as LimiterWorld).totals.admitted[limiterIndex.tokenBucket]).toBe(110)
})
