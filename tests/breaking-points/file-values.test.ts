// Results for values that a lab could easily mistake: counts of pods, limits on requests in flight, and retired keys.
import { describe, expect, test } from 'vitest'
import { withImpliedChanges } from '../../src/contract/param.ts'
import { describeBreakingPoint } from '../../src/scenario/breaking-points/text.ts'
import { importText, loadImporters } from '../../src/scenario/config/import.ts'
import { findMatchingLab } from '../../src/scenario/config/matching-lab.ts'
import { loadImported } from './imported.ts'
import { type Loaded, loadPlay, searchValues } from './search.ts'

function describeResult(loaded: Loaded, key: string): string {
  const { dependsOn, verdict } = describeBreakingPoint(loaded.lab, searchValues(loaded, key))
  return `${verdict} ${dependsOn}`.replaceAll(/\s/g, ' ')
}

describe('a Deployment', () => {
  const deployment = (strategy: string): string =>
    `apiVersion: apps/v1\nkind: Deployment\nspec:\n  replicas: 4\n  strategy: ${strategy}`
  const oneUnavailable = deployment('{ rollingUpdate: { maxUnavailable: 1, maxSurge: 1 } }')

  test('with maxUnavailable: 1 holds no load once it has one replica', async () => {
    const loaded = await loadImported('deployment-controller', oneUnavailable, { replicas: 1 })
    expect(searchValues(loaded, 'load').holds).toBeNull()
    expect(describeResult(loaded, 'load')).toContain('may stop every old pod')
  })

  test('with maxUnavailable: 1 loses only one of twelve replicas', async () => {
    const loaded = await loadImported('deployment-controller', oneUnavailable, { replicas: 12, capacity: 10 })
    expect(searchValues(loaded, 'load').holds?.value).toBe(100)
  })

  test('uses a percentage that is set after a count', async () => {
    const { lab, scenario } = await loadImported('deployment-controller', oneUnavailable)
    expect(withImpliedChanges(lab.params, 'unavailable', 0, scenario.params)).toEqual({
      unavailable: 0,
      unavailablePods: 0,
    })
  })

  test('with Recreate is not warned of new pods beside the old ones', async () => {
    const loaded = await loadImported('deployment-controller', deployment('{ type: Recreate }'))
    expect(describeResult(loaded, 'slowStart')).not.toContain('beside the old ones')
  })
})

test.each([
  'max_requests: 100',
  'max_requests: 100, max_pending_requests: 40',
  'max_connections: 60, max_pending_requests: 40',
])('Envoy with %s takes about 100 requests for an upstream that hangs', async (limits) => {
  const loaded = await loadImported('backpressure', `circuit_breakers: { thresholds: [{ ${limits} }] }`, {
    offered: 10,
  })
  const { breaks, holds } = searchValues(loaded, 'stoppedConsumer')
  expect(holds?.value).toBeGreaterThanOrEqual(5000)
  expect(holds?.value).toBeLessThan(10_000)
  expect(breaks?.value).toBeGreaterThanOrEqual(10_000)
})

test('the opening time of a Polly breaker says that it assumes no retries', async () => {
  const policy = `var handled = Policy.Handle<HttpRequestException>();
    Policy.WrapAsync(handled.RetryAsync(3),
      handled.AdvancedCircuitBreakerAsync(0.5, TimeSpan.FromSeconds(10), 8, TimeSpan.FromSeconds(30)));`
  expect(describeResult(await loadImported('circuit-breaker', policy), 'openingTime')).toContain(
    'It assumes no retries.',
  )
})

test('a breaker that counts no timeouts is said to stay closed while calls hang', async () => {
  const loaded = await loadImported('circuit-breaker', 'new CircuitBreaker(call, { errorThresholdPercentage: 50 })', {
    countsTimeouts: false,
  })
  expect(describeResult(loaded, 'lowTraffic')).toContain('does not count timeouts, so it stays closed')
})

test.each([
  ['circuit-breaker', 'failuresToOpen'],
  ['health-checks', 'outlierErrors'],
  ['api-gateway', 'errorsInRow'],
])('in %s, Istio’s retired consecutiveErrors makes %s an assumption', async (id, key) => {
  const importers = await loadImporters((await loadPlay(id)).lab)
  const read = (field: string) => importText(importers, `outlierDetection: { ${field}: 1 }`)
  expect(await read('consecutiveErrors')).toMatchObject([{ assumed: [key], set: { [key]: 5 } }])
  expect(await read('consecutive5xxErrors')).not.toMatchObject([{ assumed: [key] }])
})

test.each(['server web1 10.0.0.1:80 check', 'option httpchk GET /health', 'timeout server 30s'])(
  'the HAProxy fragment “%s” leads to Health checks',
  async (text) => {
    const { lab } = await loadPlay('health-checks')
    expect(findMatchingLab(text, [lab])?.summary).toContain('HAProxy settings are not read')
  },
)

test('a probe’s fields that Helm values leave out are assumed, unlike those of a container', async () => {
  const importers = await loadImporters((await loadPlay('health-checks')).lab)
  const probe = 'livenessProbe: { initialDelaySeconds: 30, timeoutSeconds: 2 }'
  expect(await importText(importers, `replicaCount: 2\n${probe}`)).toMatchObject([
    { assumed: ['liveReads', 'livePeriod', 'liveFall'] },
  ])
  expect(await importText(importers, `containers: [{ ${probe} }]`)).toMatchObject([{ assumed: ['liveReads'] }])
})

test('a surge on a ScaledObject says that it does not start from zero', async () => {
  const trigger = '{ type: prometheus, metadata: { query: "sum(rate(http_requests_total[1m]))", threshold: "10" } }'
  const loaded = await loadImported(
    'autoscaling',
    `kind: ScaledObject\nspec: { maxReplicaCount: 4, triggers: [${trigger}] }`,
  )
  expect(describeResult(loaded, 'surge')).toContain('If KEDA has scaled to zero')
})

test('scattered errors at a gateway name the cold start only at a high load', async () => {
  const file = 'outlier_detection: { consecutive_5xx: 5, max_ejection_percent: 100 }'
  const describeAt = async (arrivalRate: number) =>
    describeResult(await loadImported('api-gateway', file, { arrivalRate }), 'scatteredErrors')
  expect(await describeAt(200)).toContain('cold start')
  expect(await describeAt(5)).not.toContain('cold start')
})

test('at a high load, scattered errors open a breaker near its threshold, because its window is full', async () => {
  const breaker = '{ failureRateThreshold: 50, slidingWindowSize: 100, minimumNumberOfCalls: 10 }'
  const file = `resilience4j.circuitbreaker.instances.shop: ${breaker}`
  const { breaks, holds } = searchValues(
    await loadImported('circuit-breaker', file, { arrivalRate: 300 }),
    'scatteredErrors',
  )
  expect(holds?.value).toBeGreaterThanOrEqual(0.2)
  expect(breaks?.value).toBeGreaterThanOrEqual(0.4)
  expect(breaks?.value).toBeLessThanOrEqual(0.5)
})

test('Envoy’s max_connections defaults to 1,024', async () => {
  const { scenario } = await loadImported(
    'backpressure',
    'circuit_breakers: { thresholds: [{ max_pending_requests: 40 }] }',
  )
  expect(scenario.params).toMatchObject({ capacity: 40, consumers: 1024 })
})
