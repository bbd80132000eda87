import { describe, expect, test } from 'vitest'
import { loadLab, loadLabs } from '../../../src/labs/catalog.ts'
import { rankImporters } from '../../../src/scenario/config/best-fit.ts'
import { findImporters, importText, loadImporters, loadPasteImporters } from '../../../src/scenario/config/import.ts'

const readFile = async (lab: string, text: string) => importText(await loadImporters((await loadLab(lab))!), text)
const paste = async (lab: string, text: string) => importText(await loadPasteImporters((await loadLab(lab))!), text)
const imported = (set: object, notice: string) => [
  { set, notices: expect.arrayContaining([expect.stringContaining(notice)]) },
]

const CONSECUTIVE = { profile: 'setpoint', trip: 'consecutive', failuresToOpen: 7, openWait: 90_000, probes: 1 }
const RATE = { profile: 'polly', failureRateToOpen: 0.25, windowTime: 20_000, minimumCalls: 7 }
const HPA = { minInstances: 2, maxInstances: 7, hpaCpu: 0.6 }

describe('a file and a paste are read alike', () => {
  test.each([
    [
      'circuit-breaker',
      'Policy.Handle<Exception>().CircuitBreaker(7, new TimeSpan(0, 1, 30), (e, t) => Log(e));',
      CONSECUTIVE,
      'another trial call',
    ],
    [
      'circuit-breaker',
      'p.CircuitBreakerAsync(durationOfBreak: TimeSpan.FromSeconds(90), ' +
        'exceptionsAllowedBeforeBreaking: 7).Wrap(p.RetryAsync(2))',
      CONSECUTIVE,
      'RetryAsync',
    ],
    [
      'circuit-breaker',
      'handledEventsAllowedBeforeBreaking: 7,\ndurationOfBreak: TimeSpan.FromMinutes(1.5)',
      CONSECUTIVE,
      'arguments of Polly',
    ],
    [
      'circuit-breaker',
      'p.AdvancedCircuitBreakerAsync(0.25, TimeSpan.FromSeconds(20), 7, options.Wait)',
      RATE,
      'assumed: Recovery timeout',
    ],
    [
      'circuit-breaker',
      'failureThreshold: .25\nsamplingDuration: TimeSpan.FromSeconds(20)\nminimumThroughput: 7',
      RATE,
      'Missing from AdvancedCircuitBreaker: durationOfBreak',
    ],
    [
      'circuit-breaker',
      `var limit = TimeLimiterConfig.custom().timeoutDuration(Duration.of(4, ChronoUnit.SECONDS)).build();
       var config = CircuitBreakerConfig
         .custom() // .failureRateThreshold(1)
         .slidingWindow(20, 7, SlidingWindowType.TIME_BASED)
         .recordResult(response -> isEmpty(response))
         .failureRateThreshold(25f)
         .waitDurationInOpenState(
           Duration.ofSeconds(9))
         .ignoreExceptions(HttpClientErrorException.class)
         .build();`,
      {
        ...RATE,
        profile: 'resilience4j',
        openWait: 9000,
        callTimeout: 4000,
        countsClientErrors: false,
        countsServerErrors: true,
      },
      'recordResult is code',
    ],
    [
      'circuit-breaker',
      'CircuitBreakerConfig.custom().failureRateThreshold(props.rate()).build()',
      { failureRateToOpen: 0.5 },
      'failureRateThreshold is not a number',
    ],
    [
      'rate-limiting',
      'RateLimiterConfig.custom().limitForPeriod(7).limitRefreshPeriod(ofSeconds(2)).build()',
      { limit: 7, window: 2000 },
      'builders',
    ],
    [
      'cascading-timeouts',
      'RetryConfig.<Reply>custom().maxAttempts(4).intervalFunction(IntervalFunction.ofExponentialBackoff(700, 3))',
      { retryAttempts: 3, retryBackoff: 700 },
      'exponentialBackoffMultiplier is 3',
    ],
    [
      'deployment-controller',
      'replicas: 7\nstrategy: Recreate',
      { replicas: 7, strategy: 'recreate' },
      'strategy.type',
    ],
    [
      'deployment-controller',
      'Replicas:  4 desired | 4 updated\nStrategyType:  RollingUpdate\n' +
        'RollingUpdateStrategy:  0 max unavailable, 2 max surge',
      { replicas: 4, unavailable: 0, surgePods: 2 },
      'this description',
    ],
    ['autoscaling', 'kubectl autoscale deploy web --min 2 --max=7 --cpu-percent=60', HPA, 'first autoscaler'],
    ['autoscaling', 'kubectl autoscale deploy web --max=7', { maxInstances: 7, hpaCpu: 0.8 }, 'a CPU target of 80%'],
    [
      'autoscaling',
      'NAME  REFERENCE  TARGETS  MINPODS  MAXPODS  REPLICAS\nweb  Deployment/web  cpu: 9%/60%  2  7  3',
      HPA,
      'first autoscaler',
    ],
    [
      'autoscaling',
      'Metrics:  ( current / target )\n  resource cpu on pods  (as a percentage of request):  9% (1m) / 60%\n' +
        'Min replicas:  2\nMax replicas:  7',
      HPA,
      'first autoscaler',
    ],
    [
      'autoscaling',
      'minReplicaCount: 2\nmaxReplicaCount: 7\ntriggers:\n- type: cpu\n  metricType: Utilization\n' +
        '  metadata: { value: "60" }',
      HPA,
      'kind: ScaledObject',
    ],
    [
      'health-checks',
      'helm upgrade web chart --set web.livenessProbe.periodSeconds=7,web.replicaCount=4',
      { livePeriod: 7000, replicas: 4 },
      '--set flags',
    ],
    [
      'rate-limiting',
      'nginx.ingress.kubernetes.io/limit-rps: "7"',
      { refill: 7, capacity: 36 },
      'annotations of an Ingress',
    ],
    [
      'cascading-timeouts',
      '"route": { "cluster": "a", "retry_policy": { "retry_on": "5xx", "num_retries": 7 } } }\n], "routes": [',
      { retryAttempts: 7 },
      'JSON members',
    ],
    [
      'cascading-timeouts',
      'location / {\n  ...\n  proxy_read_timeout 7s;\n  proxy_pass http://a;\n}',
      { callTimeout: 7000 },
      'Ignored in location /: ...',
    ],
  ])('%s: %j', async (lab, text, set, notice) => {
    expect(await readFile(lab, text)).toMatchObject(imported(set, notice))
    expect(JSON.stringify(await paste(lab, text))).toBe(JSON.stringify(await readFile(lab, text)))
  })
})

test('prose before a fence does not hide the first NGINX directive', async () => {
  const text = 'We use\n```nginx\nproxy_read_timeout 7s;\nproxy_pass http://a;\n```'
  expect(await paste('cascading-timeouts', text)).toMatchObject([{ set: { callTimeout: 7000 } }])
})

describe('damage is repaired in a paste, and is an error in a file', () => {
  const PROBE = { livePeriod: 7000 }

  test.each([
    ['health-checks', 'livenessProbe:\n\thttpGet:\n\t\tport: 80\n\tperiodSeconds: 7', PROBE, 'tabs'],
    ['health-checks', 'livenessProbe:\n  periodSeconds: 7\n  failureThr', PROBE, 'cut short: “failureThr”.'],
    [
      'health-checks',
      'It restarts\n```yaml\nlivenessProbe:\n  periodSeconds: 7\nWhy?',
      PROBE,
      '“It restarts” and 2 more lines',
    ],
    ['health-checks', 'livenessProbe:\n  **periodSeconds: 7**\n  timeoutSeconds: **2**', PROBE, 'bold'],
    ['health-checks', '@@ -1 +1 @@\n livenessProbe:\n-  periodSeconds: 3\n+  periodSeconds: 7', PROBE, 'diff'],
    ['health-checks', '  cpu: 1\nlivenessProbe:\n  periodSeconds: 7', PROBE, 'the key above it is missing: “cpu: 1”'],
    [
      'health-checks',
      '{{- if .Values.on }}\nlivenessProbe:\n  periodSeconds: 7\n  timeoutSeconds: {{ .Values.wait }}\n{{- end }}',
      PROBE,
      '.Values.wait} has no value',
    ],
    [
      'rate-limiting',
      'limit_req_zone $host zone=api:1m rate=7r/s;',
      { refill: 7, capacity: 1 },
      'without burst was assumed',
    ],
  ])('%s: %j', async (lab, text, set, notice) => {
    expect(await paste(lab, text)).toMatchObject(imported(set, notice))
    expect(await readFile(lab, text)).toHaveProperty('failed')
  })
})

test.each([
  ['health-checks', 'livenessProbe:\n  periodSeconds: {{ .Values.period }}', /Helm template \(line 2\)/],
  ['health-checks', 'livenessProbe:\n  periodSeconds: 7\n  timeoutSeconds 2\n  failureThreshold: 3', /^Line 3 /],
  ['rate-limiting', 'http {\n  limit_req_zone $host zone=api:1m rate=7r/s;\n}', /^Line 2: .*no effect/],
  ['rate-limiting', 'limit_req zone=api burst=7 nodelay;', /^Line 1: .*is missing/],
  ['rate-limiting', 'server {\n  limit_req zone=api;\n}', /^Line 2: .*is missing/],
  ['autoscaling', 'kubectl autoscale deploy web --max=7 --cpu=500m --memory=60%', /not recognised/],
  ['circuit-breaker', 'Policy.Handle<Exception>().CircuitBreaker(options.Count, options.Wait)', /need numbers/],
])('%s rejects the paste %j', async (lab, text, message) => {
  expect(await paste(lab, text)).toMatchObject({ failed: expect.stringMatching(message) })
})

describe('a text that several labs read opens in the one that fits it best', () => {
  const deployment = (unavailable: string) => `kind: Deployment
spec:
  replicas: 4
  strategy: { rollingUpdate: { maxUnavailable: ${unavailable} } }
  template:
    spec:
      containers:
      - livenessProbe: { initialDelaySeconds: 20, periodSeconds: 5, failureThreshold: 2 }
`
  const PROXY = 'location / { proxy_pass http://app; }'

  test.each([
    ['health-checks', deployment('25%')],
    ['deployment-controller', deployment('0')],
    ['rate-limiting', `limit_req_zone $host zone=a:1m rate=7r/s; limit_req zone=a burst=3; ${PROXY}`],
    ['api-gateway', `upstream app { server a:80 max_fails=3 fail_timeout=9s; server b:80; } ${PROXY}`],
    ['cascading-timeouts', `proxy_read_timeout 7s; ${PROXY}`],
    ['health-checks', 'outlierDetection:\n  consecutive5xxErrors: 7'],
    ['split-brain', 'etcd --heartbeat-interval=100 --election-timeout=700'],
  ])('%s: %j', async (lab, text) => {
    const matches = await findImporters(text, await loadLabs(), loadPasteImporters)
    expect(matches.length).toBeGreaterThan(1)
    expect((await rankImporters(text, matches))[0]!.lab.id).toBe(lab)
  })
})
