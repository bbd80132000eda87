import type { LabBreakingPoints } from '../contract/breaking-point.ts'

const loaders: Readonly<Record<string, () => Promise<{ readonly breakingPoints: LabBreakingPoints }>>> = {
  'circuit-breaker': () => import('./circuit-breaker/breaking-points.ts'),
  'health-checks': () => import('./health-checks/breaking-points.ts'),
}

/** The names of the labs that declare breaking points, in the catalog's order. */
export const labsWithBreakingPoints: readonly string[] = Object.keys(loaders)

/** Loads a lab's breaking points; undefined if it declares none. */
export const loadBreakingPoints = async (id: string): Promise<LabBreakingPoints | undefined> =>
  Object.hasOwn(loaders, id) ? (await loaders[id]?.())?.breakingPoints : undefined
