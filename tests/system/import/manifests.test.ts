import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { start } from '../run.ts'
import { imported, importTopology } from './imported.ts'

const manifests = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  minReadySeconds: 5
  strategy: { rollingUpdate: { maxSurge: 2 } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: istio-proxy
          resources: { limits: { cpu: 2 } }
        - name: app
          ports: [{ name: http, containerPort: 8080 }]
          env:
            - { name: DATABASE_URL, value: "postgres://shop:hunter2@pg.default.svc.cluster.local:5432/shop" }
            - { name: THEME, value: cache }
            - { name: DOCS_URL, value: "https://cache.example.com" }
          resources: { requests: { cpu: 250m }, limits: { cpu: 500m, memory: 1Gi } }
          readinessProbe: { httpGet: { port: http }, periodSeconds: 5 }
          livenessProbe: { httpGet: { port: 9090 }, initialDelaySeconds: 20 }
          startupProbe: { httpGet: { port: http } }
---
kind: List
items:
  - { kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] } }
  - { kind: Service, metadata: { name: pg }, spec: { selector: { app: db } } }
  - { kind: Service, metadata: { name: cache }, spec: { selector: { app: cache } } }
  - { kind: CronJob, metadata: { name: backup } }
  - kind: StatefulSet
    metadata: { name: db }
    spec:
      template:
        metadata: { labels: { app: db } }
        spec: { containers: [{ readinessProbe: { tcpSocket: { port: 5432 } } }] }
  - kind: Deployment
    metadata: { name: cache }
    spec: { strategy: { type: Recreate },
      template: { metadata: { labels: { app: cache } }, spec: { containers: [{ name: redis }] } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 9
  metrics:
    - { type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 90 } } }
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }
  behavior: { scaleDown: { stabilizationWindowSeconds: 60 } }
`
const read = (text: string, current?: string) => imported(importTopology(text, current))
const count = (value: number) => ({ value, percent: false })

test('workloads become services with Kubernetes’ defaults for omitted fields', async () => {
  const { service, text } = await read(manifests)
  expect(service('web')).toMatchObject({
    replicas: 3,
    cores: 0.5,
    readinessProbe: { period: 5000, timeout: 1000, failureThreshold: 3, separatePort: false },
    livenessProbe: { period: 10_000, initialDelay: 20_000, separatePort: true },
    rollingUpdate: { maxSurge: count(2), maxUnavailable: { value: 0.25, percent: true } },
    autoscaler: { min: 2, max: 9, metric: 'cpu', target: 0.3, scaleDownWindow: 60_000 },
  })
  expect(service('db')).toMatchObject({
    replicas: 1,
    readinessProbe: { separatePort: true },
    rollingUpdate: { maxSurge: count(0), maxUnavailable: count(1) },
  })
  expect(service('cache').rollingUpdate).toEqual({ maxSurge: count(0), maxUnavailable: { value: 1, percent: true } })
  expect(start(text).until(5000).read('successRate')).toBe(1)
})

test('a List in JSON gives the same system', async () => {
  const items = parseAllDocuments(manifests).map((document) => document.toJS() as unknown)
  expect((await read(JSON.stringify({ kind: 'List', items }))).text).toBe((await read(manifests)).text)
})

test('what is missing and what is ignored are both listed', async () => {
  const { missing, report } = await read(manifests)
  expect(missing.join('\n')).toMatch(/Calls[\s\S]*Timeouts/)
  for (const part of ['CronJob backup', 'minReadySeconds', 'add “memory”', 'istio-proxy', 'Ignored: memory'])
    expect(report).toContain(part)
})

test('an address in the environment suggests a call, and its value is not copied', async () => {
  const { calls, report, text } = await read(manifests)
  expect(calls).toEqual(['web>db'])
  expect(text).toContain(
    'db: { guessed: { optional: false, probability: 100%, timeout: 0 } } # assumed from DATABASE_URL',
  )
  expect(text + report).not.toContain('hunter2')
})

test('ConfigMaps supply addresses, and an Ingress decides where traffic goes', async () => {
  const { calls, traffic } =
    await read(`${manifests.replace('env:', 'envFrom: [{ configMapRef: { name: urls } }]\n          env:')}---
{ kind: ConfigMap, metadata: { name: urls }, data: { REDIS_HOST: cache } }
---
{ kind: Ingress, metadata: { name: shop }, spec: { rules: [{ http: { paths: [{ backend: { service: { name: web } } }] } }] } }`)
  expect({ calls, traffic }).toEqual({ calls: ['web>db', 'web>cache'], traffic: ['web'] })
})

test.each([
  ['cpu: 500m, ', '', { cpuRequest: 0.25, autoscaler: { target: 0.6 } }],
  ['requests: { cpu: 250m }, ', '', { cores: 0.5, autoscaler: { target: 0.6 } }],
  [
    'type: Utilization, averageUtilization: 60',
    'type: AverageValue, averageValue: 100m',
    { autoscaler: { target: 0.2 } },
  ],
  ['  replicas: 3\n', '', { replicas: 2 }],
])('replacing %j with %j changes the service', async (from, to, expected) => {
  expect((await read(manifests.replace(from, to))).service('web')).toMatchObject(expected)
})

test('an unreadable value is named, and its setting is a placeholder', async () => {
  const { report, service } = await read(manifests.replace('spec: { strategy', 'spec: { replicas: $COUNT, strategy'))
  expect(report).toContain('cache: $COUNT has no value in this file.')
  expect(service('cache').guessed).toContain('replicas')
})

test.each([
  ['replicas: 3', 'replicas: 3000', 'Line 5: Deployment web: Replicas must be between'],
  [
    'initialDelaySeconds: 20',
    'periodSeconds: 9000000',
    'Line 22: Deployment web: Liveness probe period must be between',
  ],
  ['maxSurge: 2', 'maxSurge: many', 'Line 7: Deployment web: maxSurge must be an integer or a percentage.'],
  ['minReplicas: 2', 'minReplicas: 20', 'Line 47: HorizontalPodAutoscaler web: spec.minReplicas is 20'],
  ['  maxReplicas: 9', '\tmaxReplicas: 9', 'Line 48 is not valid YAML'],
  ['replicas: 3', 'replicas: {{ .Values.replicas }}', 'Line 5: This is a Helm template.'],
])('rejects %j written as %j', async (from, to, message) => {
  await expect(read(manifests.replace(from, to))).rejects.toThrow(message)
})

test('a flowchart and manifests give the same system in either order', async () => {
  const flowchart = 'graph LR\nuser --> web --> cache & db'
  const first = await read(manifests, (await read(flowchart)).text)
  const second = await read(flowchart, (await read(manifests)).text)
  for (const system of [first, second]) {
    expect(system.traffic).toEqual(['web'])
    expect(system.calls.toSorted()).toEqual(['web>cache', 'web>db'])
    expect(system.service('web')).toMatchObject({ replicas: 3, cores: 0.5, cpuTime: 1, autoscaler: { max: 9 } })
    expect(system.service('web').guessed).not.toContain('replicas')
  }
})

test('a merge reports the settings that it replaces and the calls that it does not add', async () => {
  const current =
    'traffic: { to: web, rate: 5 }\nservices: { web: { replicas: 7, serviceTime: 4ms, calls: [cache] }, cache: {} }'
  const { calls, report, service } = await read(manifests, current)
  expect([calls, service('web').serviceTime]).toEqual([['web>cache'], 4])
  expect(report).toContain('Replaced in web: replicas (was 7, now 3).')
  expect(report).toContain('DATABASE_URL of web suggests a call to db.')
})

test('a CPU request does not limit the CPU, with or without an HPA', async () => {
  const requested = manifests.replace('cpu: 500m, ', '')
  const scaled = await read(requested)
  const fixed = await read(requested.replace('HorizontalPodAutoscaler', 'Other'))
  expect([scaled, fixed].map(({ service }) => [service('web').cores, service('web').cpuRequest])).toEqual([
    [undefined, 0.25],
    [undefined, undefined],
  ])
})

test('an import has the delays of a cluster, and says which it assumes', async () => {
  const { notices, service } = await read(manifests.replace(/ +startupProbe.*\n/, ''))
  expect(service('web')).toMatchObject({
    startupProbe: false,
    endpointDelay: 2000,
    terminationGracePeriod: 30_000,
    autoscaler: { metricDelay: 15_000 },
  })
  for (const assumption of ['There is no startupProbe', '“endpointDelay”', '“metricDelay”'])
    expect(notices).toContainEqual(expect.stringContaining(assumption))
})

test.each(['{ sleep: { seconds: 7 } }', '{ exec: { command: [sh, -c, sleep 7] } }'])(
  'the startup probe, the grace period and the preStop hook %s are imported',
  async (hook) => {
    const text = manifests
      .replace('      containers:', '      terminationGracePeriodSeconds: 0\n      containers:')
      .replace(
        '          startupProbe: {',
        `          lifecycle: { preStop: ${hook} }\n          startupProbe: { failureThreshold: 9,`,
      )
    const { report, service } = await read(text)
    expect(service('web')).toMatchObject({
      startupProbe: { failureThreshold: 9 },
      preStop: 7000,
      terminationGracePeriod: 0,
    })
    expect(report).not.toMatch(/startupProbe|lifecycle|terminationGrace/)
  },
)

test('the defaults of a manifest replace no entered value', async () => {
  const current = 'traffic: { to: cache, rate: 5 }\nservices: { cache: { replicas: 6, terminationGracePeriod: 5s } }'
  const { service } = await imported(importTopology(manifests, current))
  expect(service('cache')).toMatchObject({ replicas: 6, terminationGracePeriod: 5000 })
})
