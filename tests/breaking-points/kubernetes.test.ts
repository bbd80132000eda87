// Kubernetes manifests and Helm values: one list is about one workload, and uses the values that decide its results.
import { expect, test } from 'vitest'
import { loadLab } from '../../src/labs/catalog.ts'
import { describeBreakingPoint } from '../../src/scenario/breaking-points/text.ts'
import { findChosenEntry, importIntoLabs } from '../../src/scenario/config/every-lab.ts'
import { loadImported } from './imported.ts'
import { searchOne } from './search.ts'

const labs = await Promise.all(['health-checks', 'autoscaling', 'deployment-controller'].map(loadLab))

const workload = (kind: string, name: string, container = ''): string =>
  `kind: ${kind}\nmetadata: { name: ${name} }\n` +
  `spec: { replicas: 4, template: { spec: { containers: [{ image: ${name}, ${container} }] } } }\n---\n`
const hpa = (name: string): string =>
  `kind: HorizontalPodAutoscaler\nmetadata: { name: ${name} }\n` +
  `spec: { scaleTargetRef: { name: ${name} }, minReplicas: 2, maxReplicas: 5 }\n---\n`
const PROBE = 'readinessProbe: { periodSeconds: 5 }'
const SCALING = 'autoscaling: { minReplicas: 1, maxReplicas: 3'

async function importInto(id: string, text: string) {
  const { imports } = await importIntoLabs([await loadLab(id)], text)
  return imports[0]
}

test.each([
  [workload('StatefulSet', 'web', PROBE) + workload('Deployment', 'postgres'), ['health-checks']],
  [workload('Deployment', 'redis', PROBE) + workload('Deployment', 'web'), ['deployment-controller']],
  [workload('Deployment', 'job') + workload('Deployment', 'web', PROBE), ['health-checks', 'deployment-controller']],
  [workload('Deployment', 'job', PROBE) + workload('Deployment', 'web', PROBE) + hpa('web'), labs.map(({ id }) => id)],
  [`job: { replicaCount: 1, ${PROBE} }\nweb: { ${SCALING} } }`, ['autoscaling']],
])('every result for %j is about web', async (text, ids) => {
  const { imports } = await importIntoLabs(labs, text)
  expect(imports.map(({ lab }) => lab.id)).toEqual(ids)
  for (const { reads } of imports) expect(reads[0]?.names?.[0]).toMatch(/^web/)
})

test('a workload that was left out is named, and can be chosen', async () => {
  const text = workload('StatefulSet', 'web', PROBE) + workload('Deployment', 'postgres')
  expect((await importIntoLabs(labs, text)).rejections).toEqual([expect.stringContaining('postgres')])
  const { imports } = await importIntoLabs(labs, text, await findChosenEntry(labs, text, 'postgres'))
  expect(imports.map(({ lab }) => lab.id)).toEqual(['deployment-controller'])
})

test.each([
  ['targetAverageUtilization: 50, targetMemoryAverageUtilization: 70', { hpaCpu: 0.5, hpaMemory: 0.7 }],
  ['cpu: { targetCPUUtilizationPercentage: 40 }, memory: { enabled: false }', { hpaCpu: 0.4, hpaOnMemory: false }],
  ['cpuUtilization: 30', { hpaCpu: 0.3 }],
])('Helm values with %s give their targets', async (keys, settings) => {
  const imported = await importInto('autoscaling', `${SCALING}, ${keys} }`)
  expect(imported?.settings).toMatchObject(settings)
  expect(imported?.reads[0]?.unread).toEqual([])
})

test.each([
  [
    'keda: { autoscaling: { minReplicaCount: 3, maxReplicaCount: 7, targetCPU: 50 } }',
    { minInstances: 3, maxInstances: 7 },
  ],
  ['kubectl autoscale deployment web --max=5 --memory=512Mi', { hpaOnCpu: false, hpaMemoryValue: 512 }],
  ['web: { minReplicas: 3, hpa: { maxReplicas: 7 } }', { minInstances: 3 }],
  ['kubectl autoscale deployment web --max=5 --cpu=50% --memory=70%', { hpaCpu: 0.5, hpaMemory: 0.7 }],
  ['web  Deployment/web  cpu: 5%/50%, memory: 60%/70%  1  10  1  18s', { hpaCpu: 0.5, hpaMemory: 0.7 }],
  [
    'resource memory on pods (as a percentage of request): 49% (1m) / 60%\nMax replicas: 9',
    { hpaOnCpu: false, hpaMemory: 0.6 },
  ],
  [
    'resource cpu on pods (of request): 4% (1m) / 60%\n"http_requests" on pods: 1 / 20\nMax replicas: 9',
    { hpaRequests: 20 },
  ],
])('%j keeps its limits and targets', async (text, settings) => {
  expect((await importInto('autoscaling', text))?.settings).toMatchObject(settings)
})

test('an unknown target in Helm values is unread', async () => {
  const imported = await importInto('autoscaling', `${SCALING}, targetCPU: 50, memoryThreshold: 1Gi }`)
  expect(imported?.sources).toMatchObject({ hpaOnMemory: 'unread' })
})

test('the CPU limit is read, and raises the load that the largest fleet serves', async () => {
  const resources = 'resources: { requests: { cpu: 100m }, limits: { cpu: 500m } }'
  const manifests = await importInto('autoscaling', workload('Deployment', 'web', resources) + hpa('web'))
  expect(manifests?.settings).toMatchObject({ burstCpu: 5 })
  const result = searchOne(await loadImported('autoscaling', `${SCALING} }\n${resources}`), 'lastingLoad')
  expect(result.breaks?.value).toBeGreaterThan(3 * 250 * 5)
  expect(result.caveats?.join(' ')).toContain('spare CPU')
})

test('Helm values give a release, and what they leave to their chart is assumed', async () => {
  const text = 'api:\n  replicaCount: 2\n  deployment: { strategy: { rollingUpdate: { maxUnavailable: 1 } } }'
  const imported = await importInto('deployment-controller', text)
  expect(imported?.settings).toMatchObject({ replicas: 2, unavailablePods: 1 })
  expect(imported?.settings).not.toHaveProperty('readinessProbe')
  expect(imported?.sources).toMatchObject({ preStop: 'assumed', grace: 'assumed', startLimit: 'assumed' })
  expect(await importInto('deployment-controller', `${text}\n  kind: DaemonSet`)).toBeUndefined()
})

test('a release under an autoscaler has its smallest fleet', async () => {
  const imported = await importInto('deployment-controller', workload('Deployment', 'web') + hpa('web'))
  expect([imported?.settings['replicas'], imported?.sources['replicas']]).toEqual([2, 'assumed'])
})

test.each(['tcpSocket: { port: 80 }', 'exec: { command: [sh, -c, pgrep app] }'])(
  'probes with %s notice no stall, slow response or database outage',
  async (handler) => {
    const loaded = await loadImported('health-checks', `livenessProbe: { ${handler} }\nreadinessProbe: { ${handler} }`)
    for (const key of ['stall', 'slowResponse', 'outage']) expect(searchOne(loaded, key).status).toBe('inapplicable')
  },
)

test.each(['tcp-socket :80', 'exec [cat /tmp/ok]'])('kubectl describe keeps the handler %s', async (handler) => {
  const text = `Liveness: ${handler} delay=0s timeout=1s period=10s #success=1 #failure=3`
  expect((await importInto('health-checks', text))?.settings).toMatchObject({ shallowProbes: 'liveness' })
})

test('beside a TCP liveness probe, a slow response only fails readiness', async () => {
  const loaded = await loadImported('health-checks', `livenessProbe: { tcpSocket: { port: 80 } }\n${PROBE}`)
  expect(searchOne(loaded, 'slowResponse').failure).toContain('leaves the rotation')
})

test('a least length is worded as “or more”', async () => {
  const loaded = await loadImported('autoscaling', hpa('web'))
  expect(describeBreakingPoint(loaded.lab, searchOne(loaded, 'scaleDown')).verdict).toMatch(
    /^An idle period of .* or more/,
  )
})
