import { MAX_REPLICAS } from './limits.ts'
import type { ServiceSpec } from './types.ts'

const declaredReplicas = ({ autoscaler, replicas }: ServiceSpec): number => Math.max(replicas, autoscaler?.max ?? 0)

/** Returns the most replicas that each service can have during a run, within its share of the system-wide limit. */
export function reserveReplicas(services: readonly ServiceSpec[]): readonly number[] {
  const declared = services.map(declaredReplicas)
  const spare = Math.floor((MAX_REPLICAS - declared.reduce((sum, count) => sum + count, 0)) / services.length)
  return declared.map((count) => count + Math.min(spare, Math.max(3 * count, 20 - count)))
}
