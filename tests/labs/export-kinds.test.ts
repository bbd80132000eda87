import { expect, test } from 'vitest'
import type { ParamValues } from '../../src/contract/param.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { exporterOf } from './exporting.ts'
import { withTools } from './with-tools.ts'

/** Returns an export, identified as "lab/format", without the line breaks of its comments. */
async function textOf(target: string, set: ParamValues): Promise<string> {
  const [lab, format] = target.split('/')
  return exporterOf(await withTools((await loadLab(lab!))!))(format!, set).text.replace(/\n(#|\/\/) /g, ' ')
}

const slowStart = { startTime: 60_000, starting: 'silent' }

test.each<[string, ParamValues, RegExp]>([
  [
    'circuit-breaker/istio',
    { profile: 'resilience4j', failuresToOpen: 1, windowCalls: 100, failureRateToOpen: 0.5 },
    /consecutive5xxErrors: 50\n/,
  ],
  ['circuit-breaker/envoy', {}, /Divide the request volume by your hosts.*# per host/s],
  ['cascading-timeouts/nginx', { callTimeout: 500 }, /proxy_connect_timeout 500ms;/],
  ['cascading-timeouts/envoy', { callTimeout: 500 }, /connect_timeout: 0.5s/],
  ['cascading-timeouts/istio', { callTimeout: 500 }, /connectTimeout: 0.5s/],
  ['cascading-timeouts/envoy', { retryAttempts: 3, backoff: 'fixed' }, /base_interval: 0.1s\n +max_interval: 0.1s/],
  ['cascading-timeouts/resilience4j', { retryAttempts: 1 }, /ignoreExceptions:\n +- \S+CallNotPermittedException/],
  ['feedback-loops/nginx', { timeout: 500 }, /proxy_connect_timeout 500ms;/],
  ['feedback-loops/envoy', { timeout: 500 }, /connect_timeout: 0.5s/],
  ['feedback-loops/grpc', { budget: 0 }, /^(?!.*retryThrottling)/s],
  ['api-gateway/envoy', { tryTimeout: 500 }, /connect_timeout: 0.5s/],
  ['health-checks/kubernetes', slowStart, /liveness probe can kill a container after 20 s.*no pod will start/],
  ['health-checks/kubernetes', { ...slowStart, starting: 'says' }, /^(?!.*will start)/s],
  ['health-checks/kubernetes', { ...slowStart, startupProbe: true, startupFall: 2 }, /Raise its failureThreshold/],
  ['health-checks/kubernetes', { ...slowStart, startupProbe: true, startupFall: 30 }, /^(?!.*will start)/s],
  ['circuit-breaker/istio', {}, /localityLbSetting:\s+enabled: false/],
  [
    'circuit-breaker/resilience4j',
    { profile: 'resilience4j', trip: 'rate', failureRateToOpen: 0.005 },
    /failureRateThreshold: 1 # Warning: raised from 0.5/,
  ],
  ['autoscaling/keda', { policy: 'scheduled', planMorningFrom: 0, planEveningFrom: 1 }, /start: 0 0 .*start: 0 12 /s],
  ['feedback-loops/envoy', { late: 'again', tries: 2, budget: 0 }, /including POST.*,unavailable.*max_retries: 1000/s],
  [
    'cascading-timeouts/istio',
    { retryAttempts: 2, retryConnect: false, retryErrors: false, retryRejections: false, retryTimeouts: false },
    /attempts: 0\n/,
  ],
  ['deployment-controller/deployment', { preStop: 5000, grace: 0 }, /^(?!.*lifecycle)/s],
  ['hysteresis/envoy', { threshold: 0.5 }, /Settings that this file omits: “Center threshold”/],
])('%s with %o matches %s', async (target, set, pattern) => {
  expect(await textOf(target, set)).toMatch(pattern)
})
