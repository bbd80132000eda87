import { expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { acquireRetry, createRetryBudget, retryBudgetPolicies } from '../../../src/engines/retry-budget.ts'
import { cascadingTimeouts } from '../../../src/labs/cascading-timeouts/lab.ts'
import type { ChainWorld } from '../../../src/labs/cascading-timeouts/model/world.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(cascadingTimeouts)

function simulate(preset: string, set: ParamValues, until: number) {
  const scenario = presetScenario(lab, preset)
  const run = startRun(lab, { ...scenario, params: { ...scenario.params, ...set } })
  run.advance({ time: until, event: Infinity })
  const world = run.world as ChainWorld
  return {
    world,
    succeeded: world.requests.served.succeeded,
    retries: run.tally.counts[lab.partRegistry.parts.retry.sent],
  }
}

async function imported(text: string): Promise<ParamValues> {
  const result = await lab.importers![0]!.read(text)
  if ('failed' in result) throw new Error(result.failed)
  return result.set as ParamValues
}

const ISTIO = 'kind: VirtualService\nspec: { http: [{ retries: { attempts: 3, perTryTimeout: 1s } }] }'
const NGINX = 'upstream a { server a:1; server b:1; server c:1; }\nlocation / { proxy_pass http://a; }'
const ENVOY = 'route: { cluster: a, retry_policy: { retry_on: 5xx, num_retries: 1, per_try_timeout: 1s } }'

test.each([
  ['Istio', ISTIO],
  ['NGINX', NGINX],
])('%s does not retry a 500 by default', async (_, text) => {
  expect(simulate('attempts', await imported(text), 15_000).retries).toBe(0)
})

test('Istio does not retry timeouts by default, so no retry storm starts', async () => {
  expect(simulate('storm', { ...(await imported(ISTIO)), arrivalRate: 200 }, 90_000).succeeded).toBe(12_405)
})

test('an imported gRPC timeout cancels calls and propagates, like the gRPC profile', async () => {
  const set = await imported('{"methodConfig":[{"name":[{}],"timeout":"1.5s"}]}')
  expect(simulate('storm', set, 60_000).succeeded).toBe(14_232)
})

test('Envoy without a retry budget recovers, because it allows only 3 concurrent retries', async () => {
  const { succeeded } = simulate('storm', { ...(await imported(ENVOY)), arrivalRate: 250 }, 120_000)
  expect(succeeded / 16_461).toBeCloseTo(1, 2)
})

test('an exceeded deadline costs no gRPC retry token (grpc-go shouldRetry)', () => {
  expect(simulate('storm', { rules: 'grpc', arrivalRate: 50, errorShare: 0.05, loss: 0.1 }, 60_000).retries).toBe(102)
})

test('attempts that are in flight at a switch to gRPC are retried within its budget', () => {
  const scenario = presetScenario(lab, 'attempts')
  const params = { ...scenario.params, depth: 2, arrivalRate: 20, errorShare: 0, serviceTime: 8000, callTimeout: 1000 }
  const run = startRun(lab, { ...scenario, params, acts: [{ at: 900, set: { rules: 'grpc' } }] })
  run.advance({ time: 3000, event: Infinity })
  // Ten tokens allow retries while more than five are left.
  expect(run.tally.counts[lab.partRegistry.parts.retry.sent]).toBe(4)
})

test.each([
  ['aws2026', 35],
  ['aws', 100],
])('%s allows %i retries in an outage', (rules, retries) => {
  expect(simulate('attempts', { rules, depth: 2, arrivalRate: 20 }, 14_000).retries).toBe(retries)
})

test('Envoy rounds its budget down: 20% of 24 active calls allows 4 retries', () => {
  const budget = createRetryBudget(retryBudgetPolicies.envoy)
  expect(Array.from({ length: 5 }, () => acquireRetry(budget, retryBudgetPolicies.envoy, false, 24, 0))).toEqual([
    1, 1, 1, 1, 0,
  ])
})

test('Finagle gives every hop its full timeout', () => {
  const { spans } = simulate('document', { rules: 'finagle' }, 3000).world.trace
  expect(spans.map(({ deadline, sentAt }) => Math.round(deadline - sentAt))).toEqual([10_000, 5000, 5000])
})
