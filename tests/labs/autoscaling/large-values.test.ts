import { expect, test } from 'vitest'
import { readHpa } from '../../../src/labs/autoscaling/importers/manifest.ts'
import { autoscaling } from '../../../src/labs/autoscaling/lab.ts'
import { readInstances } from '../../../src/labs/autoscaling/view/data/instances.ts'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(autoscaling, autoscaling.model)
const load = { loadShape: 'steady', rate: 125_000, metricNoise: 0 } as const

test('an imported HPA scales from 400 to about 1,000 pods, and the timeline counts them all', async () => {
  const read = await readHpa(
    'kind: HorizontalPodAutoscaler\nspec: { minReplicas: 400, maxReplicas: 1000, targetCPUUtilizationPercentage: 40 }',
  )
  const { now, params, world } = play(300_000, { ...('set' in read && read.set), ...load })
  expect(world.fleet.instances.filter(({ phase }) => phase === 'ready')).toHaveLength(1000)
  const { lanes, note } = readInstances(world, params, now)
  expect(note).toBe(`${1000 - lanes.length} instances not shown`)
})

test('a stabilization window of two hours holds the replica count for two hours', () => {
  const set = {
    ...load,
    rate: 100,
    policy: 'hpa',
    hpaDownWindow: 7_200_000,
    startInstances: 150,
    maxInstances: 150,
  } as const
  const run = play(7_100_000, set)
  expect(run.world.fleet.desired).toBe(150)
  run.advance({ time: 7_300_000, event: Infinity })
  expect(run.world.fleet.desired).toBe(1)
})

test('a maximum beyond the limit is rejected with its reason', async () => {
  expect(await readHpa('kind: HorizontalPodAutoscaler\nspec: { maxReplicas: 9000 }')).toMatchObject({
    failed: expect.stringContaining('each instance is simulated'),
  })
})
