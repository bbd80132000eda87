import { formatCount, formatNumber } from '../../../base/units.ts'
import type { Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { findLargestHolder } from './holder.ts'
import type { PoolPlan } from './plan.ts'

// Statements about connections for the Why panel.

/** Says that a pool is exhausted, and whether the called service is the bottleneck. */
export function describeExhaustedPool(
  world: SystemWorld,
  { services }: Plan,
  { from, index, size, to }: PoolPlan,
): string {
  const { queued, slowdown } = world.services[to]!
  const pool = `The pool from ${services[from]!.title} to ${services[to]!.title} (${formatNumber(size)} per replica)`
  if (world.pools[index]!.processes.some(({ isCapped, isOpen }) => isCapped && isOpen))
    return `${pool} could not reach its size, because ${services[to]!.title} was at its connection limit.`
  const spare = queued === 0 && slowdown === 1 ? `, although ${services[to]!.title} had no queue` : ''
  return `${pool} was exhausted, with ${formatCount(world.pools[index]!.waiting, 'calls')} waiting${spare}.`
}

/** Describes which caller holds the most connections to a service at its limit. `holder` is that caller's index. */
export function describeHolder(world: SystemWorld, plan: Plan, server: number): { text: string; holder?: number } {
  const { spec, title } = plan.services[server]!
  const limit = `${title} was at its limit of ${formatNumber(spec.maxConnections ?? 0)} connections`
  const found = findLargestHolder(world, plan, server)
  if (!found) return { text: `${limit}, one for each request in progress.` }
  const { from, idle, open, running } = found
  const held = `held ${formatNumber(open)} with ${formatCount(running, 'replicas')}, ${formatNumber(idle)} of them idle`
  return { text: `${limit}. ${plan.services[from]!.title} ${held}.`, holder: from }
}
