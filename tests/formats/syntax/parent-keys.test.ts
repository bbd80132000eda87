import { expect, test } from 'vitest'
import { addParentKeys } from '../../../src/formats/syntax/parent-keys.ts'
import { loadLab } from '../../../src/labs/catalog.ts'
import { importText, loadImporters } from '../../../src/scenario/config/import.ts'

const read = async (lab: string, text: string) => importText(await loadImporters((await loadLab(lab))!), text)
const WINDOW = 'slidingWindowType: TIME_BASED\nslidingWindowSize: 300'

test.each([
  ['circuit-breaker', WINDOW, { window: 'time', windowTime: 300_000 }],
  ['circuit-breaker', '    cart:\n      wait-duration-in-open-state: 7s', { openWait: 7000 }],
  ['circuit-breaker', 'configs:\n  default:\n    minimumNumberOfCalls: 7', { minimumCalls: 7 }],
  ['circuit-breaker', 'consecutive5xxErrors: 7', { failuresToOpen: 7 }],
  ['circuit-breaker', 'consecutive_5xx: 7', { failuresToOpen: 7 }],
  ['rate-limiting', 'limitForPeriod: 7\nlimitRefreshPeriod: 1s', 7],
  ['cascading-timeouts', 'maxAttempts: 2\nwaitDuration: 700ms', 700],
  ['autoscaling', 'minReplicas: 2\nmaxReplicas: 17', 17],
  ['deployment-controller', 'rollingUpdate:\n  maxSurge: 50%', {}],
  ['health-checks', 'periodSeconds: 7', 7000],
])('%s reads %j once its parent keys are added', async (lab, text, expected) => {
  const [{ text: completed } = { text: '' }] = addParentKeys(text)
  const result = await read(lab, completed)
  expect(result).toMatchObject([{ set: typeof expected === 'object' ? expected : {} }])
  if (typeof expected === 'number' && !('failed' in result)) expect(Object.values(result[0]!.set)).toContain(expected)
})

test('a completed autoscaler says what it assumes, and is not called a patch', async () => {
  const [completed] = addParentKeys('minReplicas: 3\nmaxReplicas: 12\ntargetCPUUtilizationPercentage: 70')
  const result = JSON.stringify(await read('autoscaling', completed!.text))
  expect(result).toContain('Assumed for what this snippet leaves out: the default behavior.')
  expect(result).not.toMatch(/patch|kustomize/)
})

test('an import names the parent keys that a snippet lacks, and each place where it could stand', async () => {
  expect(await read('circuit-breaker', WINDOW)).toMatchObject({
    failed: 'These settings lack their parent keys. Put them under “resilience4j.circuitbreaker.instances.myService”.',
  })
  expect(addParentKeys('scaleDown:\n  policies:\n  - periodSeconds: 60')).toMatchObject([
    { parents: 'kind: HorizontalPodAutoscaler, spec.behavior' },
  ])
  expect(addParentKeys('periodSeconds: 7').map(({ parents }) => parents)).toEqual([
    'livenessProbe',
    'readinessProbe',
    'startupProbe',
  ])
})

test.each([
  'livenessProbe:\n  periodSeconds: 7',
  'resilience4j.circuitbreaker:\n  instances:\n    a:\n      slidingWindowSize: 3',
  'kind: HorizontalPodAutoscaler\nspec:\n  maxReplicas: 3',
  'unrelated:\n  periodSeconds: 7',
  'color: red',
])('%j gets no parent keys', (text) => {
  expect(addParentKeys(text)).toEqual([])
})

test.each([
  ['replicas: 1\nstrategy:\n  type: Recreate', { replicas: 1, strategy: 'recreate' }],
  ['type: RollingUpdate', { strategy: 'rolling' }],
  ['spec:\n  replicas: 6\n  minReadySeconds: 20', { replicas: 6, minReady: 20_000 }],
])('the deployment lab reads %j as it is, and says what it added', async (text, set) => {
  expect(await read('deployment-controller', text)).toMatchObject([
    { set, notices: expect.arrayContaining([expect.stringContaining('Parent keys were added: kind: Deployment')]) },
  ])
})

test.each(['replicas: 3', 'strategy:\n  type: matrix', 'updateStrategy:\n  type: RollingUpdate'])(
  '%j is not taken for a Deployment',
  async (text) => {
    expect(await read('deployment-controller', text)).toHaveProperty('failed')
  },
)
