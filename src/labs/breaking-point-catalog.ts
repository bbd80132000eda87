import type { LabBreakingPoints } from '../contract/breaking-point.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ImportRules } from '../contract/tools.ts'
import type { LabWithBreakingPoints } from './catalog.ts'

const loaders: Readonly<Record<string, () => Promise<{ readonly breakingPoints: LabBreakingPoints }>>> = {
  'circuit-breaker': () => import('./circuit-breaker/breaking-points.ts'),
  'rate-limiting': () => import('./rate-limiting/breaking-points.ts'),
  'distributed-lock': () => import('./distributed-lock/breaking-points.ts'),
  backpressure: () => import('./backpressure/breaking-points.ts'),
  autoscaling: () => import('./autoscaling/breaking-points.ts'),
  gossip: () => import('./gossip/breaking-points.ts'),
  'health-checks': () => import('./health-checks/breaking-points.ts'),
  'cascading-timeouts': () => import('./cascading-timeouts/breaking-points.ts'),
  'split-brain': () => import('./split-brain/breaking-points.ts'),
  'api-gateway': () => import('./api-gateway/breaking-points.ts'),
  'deployment-controller': () => import('./deployment-controller/breaking-points.ts'),
} satisfies Record<LabWithBreakingPoints, unknown>

/** Loads a lab's breaking points; undefined if it declares none. */
export const loadBreakingPoints = async (id: string): Promise<LabBreakingPoints | undefined> =>
  Object.hasOwn(loaders, id) ? (await loaders[id]?.())?.breakingPoints : undefined

/** Loads a lab's rules for assuming the values, such as the load, that an imported file does not give. */
export async function loadImportRules(lab: AnyLab): Promise<ImportRules> {
  const [{ importWorld }, breakingPoints] = await Promise.all([lab.loadTools(), loadBreakingPoints(lab.id)])
  return { surroundings: {}, ...importWorld, breakingPoints }
}
