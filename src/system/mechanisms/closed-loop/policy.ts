import type { Millis } from '../../../base/units.ts'
import { MAX_CLIENTS } from '../../format/limits.ts'
import type { ClosedLoopSpec, SystemSpec } from '../../format/types.ts'
import type { SystemContext } from '../../model/context.ts'
import type { SystemWorld } from '../../model/world.ts'
import { MIN_CYCLE } from './settings.ts'

const wantedClients = (world: SystemWorld, source: number, { clients }: ClosedLoopSpec): number =>
  Math.min(MAX_CLIENTS, Math.round(clients * world.spike * world.edges[source]!.spike))

function wakeAt(world: SystemWorld, source: number, due: Millis, ctx: SystemContext): void {
  world.edges[source]!.thinking += 1
  ctx.at(due, { type: 'wake', edge: source })
}

/** Starts the missing clients, each at a random point of its think time. Surplus ones leave in `wakeClient`. */
export function addClients(world: SystemWorld, source: number, spec: ClosedLoopSpec, ctx: SystemContext): void {
  const state = world.edges[source]!
  const random = ctx.edgeRandom[source]!.arrivals
  for (const wanted = wantedClients(world, source, spec); state.population < wanted; state.population += 1) {
    const wait =
      spec.thinkDistribution === 'constant' ? spec.thinkTime * random.uniform() : spec.thinkTime * random.exponential(1)
    wakeAt(world, source, ctx.now + wait, ctx)
  }
}

/** Starts a client's think time after its request, sent at `sentAt`, has completed. */
export function think(
  world: SystemWorld,
  source: number,
  spec: ClosedLoopSpec,
  sentAt: Millis,
  ctx: SystemContext,
): void {
  const { thinkDistribution, thinkJitter, thinkTime } = spec
  const random = ctx.edgeRandom[source]!.arrivals
  const wait =
    thinkDistribution === 'constant'
      ? thinkTime + Math.min(thinkJitter, thinkTime) * (2 * random.uniform() - 1)
      : thinkTime * random.exponential(1)
  wakeAt(world, source, Math.max(ctx.now + wait, sentAt + MIN_CYCLE), ctx)
}

/** Ends a client's think time. Returns whether it sends a request, which a surplus client does not. */
export function wakeClient(world: SystemWorld, source: number, spec: ClosedLoopSpec): boolean {
  const state = world.edges[source]!
  state.thinking -= 1
  if (state.population <= wantedClients(world, source, spec)) return true
  state.population -= 1
  return false
}

/** Whether each closed-loop client is thinking or has one request in flight. */
export function areClientsAccountedFor({ edges, requests }: SystemWorld, { traffic }: SystemSpec): boolean {
  let waiting = 0
  for (const source of traffic.keys()) waiting += edges[source]!.population - edges[source]!.thinking
  return traffic.every((source) => 'clients' in source)
    ? waiting === requests.served.waiting
    : waiting <= requests.served.waiting
}
