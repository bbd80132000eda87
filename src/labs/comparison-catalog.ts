import type { LabComparison } from '../contract/comparison.ts'

const loaders: Readonly<Record<string, () => Promise<{ readonly comparison: unknown }>>> = {
  'api-gateway': () => import('./api-gateway/comparison.ts'),
  autoscaling: () => import('./autoscaling/comparison.ts'),
  backpressure: () => import('./backpressure/comparison.ts'),
  'cascading-timeouts': () => import('./cascading-timeouts/comparison.ts'),
  'circuit-breaker': () => import('./circuit-breaker/comparison.ts'),
  'deployment-controller': () => import('./deployment-controller/comparison.ts'),
  'distributed-lock': () => import('./distributed-lock/comparison.ts'),
  'feedback-loops': () => import('./feedback-loops/comparison.ts'),
  gossip: () => import('./gossip/comparison.ts'),
  'health-checks': () => import('./health-checks/comparison.ts'),
  'hierarchical-control': () => import('./hierarchical-control/comparison.ts'),
  hysteresis: () => import('./hysteresis/comparison.ts'),
  oscillation: () => import('./oscillation/comparison.ts'),
  'push-or-pull': () => import('./push-or-pull/comparison.ts'),
  'rate-limiting': () => import('./rate-limiting/comparison.ts'),
  'split-brain': () => import('./split-brain/comparison.ts'),
  'thundering-herd': () => import('./thundering-herd/comparison.ts'),
  'traffic-shaper': () => import('./traffic-shaper/comparison.ts'),
  'without-consensus': () => import('./without-consensus/comparison.ts'),
}

/** Loads a lab's further mechanisms and its reasons for a missing gain. A lab need not declare any. */
export const loadComparison = async (id: string): Promise<LabComparison> =>
  ((await loaders[id]?.())?.comparison ?? {}) as LabComparison
