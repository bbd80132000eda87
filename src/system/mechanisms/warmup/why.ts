import { formatCount, formatNumber, type Millis } from '../../../base/units.ts'
import { countReplicas, isServing } from '../../model/controllers/pool.ts'
import type { Pod } from '../../model/controllers/workload.ts'
import type { Plan, ServicePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { listWarming } from './policy.ts'

/** Completes "api is …" with the extent of its warm-up. Returns undefined if every replica is warm. */
export function describeWarmup(world: SystemWorld, service: ServicePlan, now: Millis): string | undefined {
  const warming = listWarming(world, service, now).length
  if (warming === 0) return undefined
  const serving = countReplicas(world.services[service.index]!.pool, isServing)
  const factor = formatNumber(service.spec.warmup!.slowdown)
  return warming === serving
    ? `warming up, and ${factor}× slower than usual`
    : `warming up in ${warming} of ${formatCount(serving, 'replicas')}, and ${factor}× slower than usual there`
}

/** Returns a pod that is warming up, provided that warm replicas could have handled the last second's load. */
export function blameWarmup(world: SystemWorld, plan: Plan, index: number, now: Millis): Pod | undefined {
  const service = plan.services[index]!
  const pod = service.warmup && listWarming(world, service, now)[0]
  if (!pod) return undefined
  const { consumes, cores, workers } = service
  const demands = [
    ...plan.edges.flatMap((edge) =>
      edge.to === index ? [[edge.operation, world.edges[edge.index]!.recent.requests]] : [],
    ),
    ...consumes.map((queue) => [plan.queues[queue]!.operation, world.messaging.queues[queue]!.lastSecond.published]),
  ]
  let neededReplicas = 0
  for (const [operation, rate] of demands) {
    const { cpuRatio, timing } = plan.operations[operation!]!
    neededReplicas += ((rate! * timing.serviceTime) / 1000) * Math.max(1 / workers, cores > 0 ? cpuRatio / cores : 0)
  }
  return neededReplicas < countReplicas(world.services[index]!.pool, isServing) ? pod : undefined
}
