import type { System } from '../model/system.ts'
import type { SystemExporter } from './bind.ts'
import { createBreakerExporters } from './breaker.ts'
import { createRateLimitExporters } from './rate-limit.ts'
import { createRetryExporters } from './retry.ts'
import { createWorkloadExporters } from './workload.ts'

/** Creates an exporter for each declared mechanism and each format that can express it. */
export const createExporters = (system: System): readonly SystemExporter[] => [
  ...system.topology.services.flatMap((node) => [
    ...createWorkloadExporters(system, node),
    ...createRateLimitExporters(system, node),
  ]),
  ...system.topology.edges.flatMap((edge) => [
    ...createRetryExporters(system, edge),
    ...createBreakerExporters(system, edge),
  ]),
]
