import { expect, test } from 'vitest'
import { loadLab } from '../../src/labs/catalog.ts'
import { presetScenario, withSettings } from '../../src/scenario/scenario.ts'

test.each([
  ['circuit-breaker', { workers: 2, serviceTime: 100, arrivalRate: 11, loadShape: 'ramp', peakFactor: 2 }],
  ['cascading-timeouts', { workers: 2, serviceTime: 100, arrivalRate: 22, loadShape: 'spike' }],
  ['api-gateway', { backends: 2, workers: 1, serviceTime: 100, arrivalRate: 22 }],
  ['autoscaling', { capacity: 100, maxInstances: 10, rate: 1100 }],
  ['backpressure', { consumers: 1, serviceTime: 10, offered: 110 }],
  ['deployment-controller', { replicas: 5, capacity: 20, arrivalRate: 110 }],
  ['feedback-loops', { arrivalRate: 330, waiting: 'fixed' }],
  ['health-checks', { replicas: 1, capacity: 10, serviceTime: 1000, arrivalRate: 33 }],
  ['hierarchical-control', { rate: 110, crowd: 2, budget: 500 }],
  ['split-brain', { diskRate: 10, writeRate: 11 }],
  ['thundering-herd', { keys: 11, clients: 11, readEvery: 1000, ttl: 8000, recomputeTime: 1000, cores: 1 }],
  ['traffic-shaper', { lineRate: 4, calls: 20, films: 1, pages: 1 }],
])('%s knows that its load is 10%% above its capacity', async (id, settings) => {
  const lab = (await loadLab(id))!
  const { params } = withSettings(presetScenario(lab), settings)
  expect((await lab.loadTools()).utilization!(params as never)).toBeCloseTo(1.1)
})
