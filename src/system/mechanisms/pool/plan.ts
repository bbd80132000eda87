import type { Millis } from '../../../base/units.ts'
import { callsOf } from '../../format/operations.ts'
import { poolKey } from '../../format/settings.ts'
import type { SystemSpec } from '../../format/types.ts'
import type { PoolParts } from './machine.ts'

/** One declared pool. Each replica of service `from` has an instance of it. */
export interface PoolNode {
  readonly index: number
  /** Prefix of its parameters and probes: `web.pools.db`. */
  readonly key: string
  /** Prefix of its diagram's key. */
  readonly id: string
  readonly title: string
  readonly from: number
  readonly to: number
}

export interface PoolPlan extends PoolNode {
  readonly parts: PoolParts
  readonly size: number
  /** This and `idleTimeout` are Infinity if there is none. */
  readonly timeout: Millis
  readonly idleTimeout: Millis
  /** Whether one of its calls is balanced per connection. */
  readonly balancesConnections: boolean
}

/** Numbers the pools of a system in declaration order. */
export function listPools({ services }: SystemSpec): readonly PoolNode[] {
  const titleOf = (index: number): string => services[index]!.label ?? services[index]!.name
  const ids = new Set<string>()
  return services.flatMap(({ name, pools = [] }, from) =>
    pools.map(({ to: target }) => {
      const to = services.findIndex((service) => service.name === target)
      // Names may contain hyphens, so two pools can have the same pair of names.
      let id = `${name}-${target}`
      while (ids.has(id)) id += '_'
      const key = poolKey(name, target)
      return { index: ids.add(id).size - 1, key, id, title: `${titleOf(from)} → ${titleOf(to)}`, from, to }
    }),
  )
}

export function planPools(spec: SystemSpec, parts: readonly PoolParts[]): readonly PoolPlan[] {
  const declared = spec.services.flatMap(({ pools = [] }) => pools)
  return listPools(spec).map((node) => {
    const { idleTimeout, size, timeout, to } = declared[node.index]!
    return {
      ...node,
      parts: parts[node.index]!,
      size,
      timeout: timeout || Infinity,
      idleTimeout: idleTimeout || Infinity,
      balancesConnections: callsOf(spec.services[node.from]!).some(
        ({ call }) => call.to === to && call.balancePer === 'connection',
      ),
    }
  })
}

/** Whether the connections to a service are counted: it limits them, or a caller has a pool for it. */
export function countsConnections({ services }: SystemSpec, service: number): boolean {
  const { maxConnections, name } = services[service]!
  return maxConnections !== undefined || services.some(({ pools }) => pools?.some(({ to }) => to === name))
}
