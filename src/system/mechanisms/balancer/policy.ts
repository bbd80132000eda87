import type { Millis } from '../../../base/units.ts'
import { createPeers, pickBackend, releaseBackend } from '../../../engines/balance.ts'
import { exp, log } from '../../../sim/exact.ts'
import type { SystemContext } from '../../model/context.ts'
import type { EdgePlan } from '../../model/plan.ts'
import type { ClientState } from '../../model/world.ts'

const maths = { exp, log }

/** Whether the balancer tracks each replica. The others need no memory for each pair of caller and called replica. */
export const isLoadAware = ({ balancer: { balance } }: EdgePlan): boolean =>
  balance !== 'roundRobin' && balance !== 'random'

/** Selects one of the called service's ready slots. `endpoints` is ascending and not empty. */
export function pickReplica(client: ClientState, edge: EdgePlan, endpoints: number[], ctx: SystemContext): number {
  const count = endpoints.length
  const { peers, position } = client
  if (edge.balancer.balance === 'roundRobin') {
    client.position += 1
    return endpoints[position % count]!
  }
  const random = ctx.edgeRandom[edge.index]!.balancer
  if (!isLoadAware(edge)) return endpoints[random.below(count)]!
  while (peers.length <= endpoints[count - 1]!) peers.push({ ...createPeers([1])[0]!, index: peers.length })
  // The engine may reorder the candidates, so the list is refilled for every attempt.
  const candidates = ctx.candidates[edge.to]!
  if (candidates.length > count) candidates.length = count
  for (let i = 0; i < count; i += 1) candidates[i] = peers[endpoints[(position + i) % count]!]!
  return pickBackend(candidates, edge.balancer, ctx.now, random, maths).index
}

/** Selects `target` because an open connection leads to it. A load-aware balancer still counts the attempt. */
export const keepReplica = (client: ClientState, edge: EdgePlan, target: number, ctx: SystemContext): number =>
  isLoadAware(edge) ? pickReplica(client, edge, [target], ctx) : target

/** Tells a load-aware balancer that an attempt has ended. */
export function releaseReplica({ peers }: ClientState, edge: EdgePlan, slot: number, took: Millis, now: Millis): void {
  releaseBackend(peers[slot]!, edge.balancer, took, now, maths)
}
