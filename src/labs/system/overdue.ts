import type { Overdue, WorstCase } from '../../contract/overdue.ts'
import type { Params } from '../../contract/param.ts'
import { asFailures, asLatency, asSuccessRate } from '../../kits/overdue.ts'
import { countOverdueAttempts, findOverdue } from './model/overdue.ts'
import type { System } from './model/system.ts'
import type { SystemWorld } from './model/world.ts'

type SystemWorstCase = WorstCase<Params, SystemWorld>

const latencies = ['meanLatency', 'meanSuccessLatency', 'p50', 'p95', 'p99', 'runP50', 'runP95', 'runP99']

/** Declares how overdue requests affect the probes of the clients, and of the services and calls that they wait for. */
export function createOverdue({
  planOf,
  topology: { edges, operations, services },
}: System): Overdue<Params, SystemWorld> {
  const on =
    (indexes: readonly number[], worstCase: SystemWorstCase): SystemWorstCase =>
    (value, run) => {
      const count = countOverdueAttempts(run.world, planOf(run.params), indexes, run.now)
      return count > 0 ? worstCase(value, { ...run, count }) : value
    }
  const ofServices = services.flatMap(({ index, name }) => {
    const incoming = edges.filter(({ to }) => to === index).map((edge) => edge.index)
    return [
      [`${name}.failed`, on(incoming, asFailures)],
      [`${name}.latency`, on(incoming, asLatency)],
    ] as const
  })
  const ofOperations = operations.slice(services.length).flatMap(({ index, isEntry, key }) => {
    const incoming = edges.filter(({ operation }) => operation === index).map((edge) => edge.index)
    const own = ['meanLatency', ...(isEntry ? ['runP50', 'runP95', 'runP99'] : [])]
    return [
      [`${key}.failed`, on(incoming, asFailures)] as const,
      ...own.map((probe) => [`${key}.${probe}`, on(incoming, asLatency)] as const),
    ]
  })
  const ofEdges = edges.flatMap(
    ({ index, key }) =>
      [
        [`${key}.failed`, on([index], asFailures)],
        [`${key}.responseTime`, on([index], asLatency)],
      ] as const,
  )
  return {
    count: (world, params, now) => findOverdue(world, planOf(params), now).size,
    worstCases: {
      failed: asFailures,
      recentSuccessRate: asSuccessRate(({ clients: { recent } }: SystemWorld) => recent.succeeded + recent.failed),
      ...Object.fromEntries([
        ...latencies.map((probe) => [probe, asLatency] as const),
        ...ofServices,
        ...ofOperations,
        ...ofEdges,
      ]),
    },
  }
}
