import { formatCount, formatNumber } from '../../../../base/units.ts'
import { bars, counter, gauge, lines, series } from '../../../../contract/declare.ts'
import { countReplicas, isServing } from '../../controllers/pool.ts'
import type { Observed } from '../../lesson/observed.ts'
import type { Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { last } from '../curves.ts'
import type { ServiceMechanism } from '../mechanism.ts'
import { serviceName } from '../names.ts'
import { countsConnections } from './plan.ts'
import { countOpen, countPooled, isRefusing, type ServerState } from './state.ts'

const connectionsOf = ({ services }: SystemWorld, server: number): ServerState => services[server]!.connections!

/** Returns the pool that holds most connections to a service, with their number and that of the calling replicas. */
export function findLargestHolder(world: SystemWorld, { pools }: Plan, server: number) {
  const holders = pools
    .filter(({ to }) => to === server)
    .map(({ from, index }) => ({ from, ...countPooled(world.pools[index]!) }))
    .map(({ from, idle, inUse, running }) => ({ from, idle, running, open: idle + inUse }))
  return holders.toSorted((a, b) => b.open - a.open).find(({ open }) => open > 0)
}

/** Says that a service refuses connections, and who holds them. */
export function describeLimit({ plan, world }: Observed, server: number): string {
  const limit = formatNumber(plan.services[server]!.spec.maxConnections ?? 0)
  const holder = findLargestHolder(world, plan, server)
  const held = holder
    ? ` Service ${serviceName(plan, holder.from)} holds ${formatNumber(holder.open)} with ` +
      `${formatCount(holder.running, 'replicas')}, ${formatNumber(holder.idle)} of them idle.`
    : ''
  return `Service ${serviceName(plan, server)} refused connections at its limit of ${limit}.${held}`
}

/** The connections to a service that limits them or that a caller has a pool for. */
export const connectionCount: ServiceMechanism = {
  probes: ({ spec }, { index, title }) =>
    countsConnections(spec, index)
      ? { connections: gauge(`${title}: open connections`, '', (world) => countOpen(connectionsOf(world, index))) }
      : {},
  charts({ spec }, { index, name }) {
    if (!countsConnections(spec, index)) return []
    const limit =
      spec.services[index]!.maxConnections === undefined ? [] : [series(`${name}.connectionLimit`, 'limit', 'dashed')]
    const open = [series(`${name}.connections`, 'open', 'solid'), ...limit]
    return [lines(`${name}.connections`, 'Connections', 'connections', 'No connection is open.', open, { floor: 4 })]
  },
}

export const connectionLimit: ServiceMechanism = {
  isIn: (service) => service.maxConnections !== undefined,
  probes: ({ planOf }, { index, title }) => ({
    connectionLimit: gauge(
      `${title}: connection limit`,
      '',
      ({ services }, params) =>
        planOf(params).services[index]!.spec.maxConnections! * countReplicas(services[index]!.pool, isServing),
    ),
    refusedConnections: counter(`${title}: refused connections`, '', (world) => connectionsOf(world, index).refused),
  }),
  charts: (_, { name }) => [
    bars(
      `${name}.refusedConnections`,
      'Refused connections',
      'per second',
      'No connection has been refused.',
      [series(`${name}.refusedConnections`, 'refused', 'refused')],
      { floor: 4 },
    ),
  ],
  problem: (run, { index }) =>
    isRefusing(connectionsOf(run.world, index), run.now) ? describeLimit(run, index) : undefined,
  sideEffects(plan, { index, name }) {
    const probe = `${name}.refusedConnections`
    const text = `Service ${serviceName(plan, index)} reached its connection limit and refused connections.`
    return [
      { probes: [probe], describe: (run, baseline) => (last(run(probe)) > last(baseline(probe)) ? text : undefined) },
    ]
  },
}
