import type { Plan } from '../../model/plan.ts'
import type { EdgeState, SystemWorld } from '../../model/world.ts'
import { countOpen, countPooled } from './state.ts'

const countInUse = ({ channels, held, inFlight, sharing }: EdgeState): number =>
  inFlight - sharing + held + Object.keys(channels).length

/**
 * Whether the callers and the servers agree on the connections between them. A caller may still hold a connection to a
 * process that has ended, so it can count more than the server.
 */
export function areConnectionsAccountedFor(world: SystemWorld, { edges, pools }: Plan): boolean {
  const isPoolConsistent = pools.every(({ index }) => {
    const used = edges.reduce(
      (sum, edge) => sum + (edge.pool?.index === index ? countInUse(world.edges[edge.index]!) : 0),
      0,
    )
    const state = world.pools[index]!
    const hasPermits = state.processes.every(
      ({ inUse, isOpen, permits }) => inUse <= permits && (isOpen || permits === 0),
    )
    return hasPermits && state.waiting >= 0 && countPooled(state).inUse === used
  })
  return (
    isPoolConsistent &&
    world.services.every(({ connections }, server) => {
      if (!connections) return true
      const idle = pools.reduce(
        (sum, { index, to }) => sum + (to === server ? countPooled(world.pools[index]!).idle : 0),
        0,
      )
      const used = edges.reduce((sum, { index, to }) => sum + (to === server ? countInUse(world.edges[index]!) : 0), 0)
      const open = countOpen(connections)
      return idle <= open && open <= idle + used
    })
  )
}
