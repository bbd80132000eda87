import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { resolvePodLimits } from '../../../src/engines/rollout/deployment.ts'
import { deploymentController } from '../../../src/labs/deployment-controller/lab.ts'
import { withTools } from '../with-tools.ts'
import { startRelease } from './run.ts'

const lab = await withTools(deploymentController)

const importDeployment = (replicas: number, maxSurge: number, maxUnavailable: number) =>
  lab.importers![0]!.read(
    JSON.stringify({
      kind: 'Deployment',
      spec: { replicas, strategy: { rollingUpdate: { maxSurge, maxUnavailable } } },
    }),
  )

test.each([
  [1000, 1, 3],
  [4999, 7, 1],
  [1, 3, 0],
])(
  '%i replicas with a surge of %i and %i unavailable pods are imported and exported exactly',
  async (replicas, surge, unavailable) => {
    const read = await importDeployment(replicas, surge, unavailable)
    const set = { ...defaults(lab.params), ...('set' in read && read.set) }
    expect(resolvePodLimits(set)).toEqual({ maxPods: replicas + surge, minAvailable: replicas - unavailable })
    expect(lab.exporters.find(({ key }) => key === 'deployment')!.text(set)).toContain(`maxSurge: ${surge}\n`)
  },
)

test('a replica count beyond the limit is rejected with its reason', async () => {
  expect(await importDeployment(5001, 1, 0)).toMatchObject({ failed: expect.stringContaining('each pod is simulated') })
})

test('a rolling update replaces 1,000 pods at a million requests per second', () => {
  const { read } = startRelease({ strategy: 'rolling', replicas: 1000, arrivalRate: 1e6, capacity: 2000 })(120)
  expect(['promoted', 'available2', 'mostPods', 'refused'].map(read)).toEqual([1, 1000, 1250, 0])
  expect(read('failed') / read('calls')).toBeCloseTo(0.005, 4)
})

test('a query window of two hours holds two hours of responses', () => {
  const hours = { window: 7_200_000, interval: 3_600_000, pause: 86_400_000, scrapeInterval: 15_000 }
  const { canary, stable } = startRelease({ ...hours, arrivalRate: 10 })(10_800).world.checks.at(-1)!
  expect((canary.total + stable.total) / 72_000).toBeCloseTo(1, 1)
})
