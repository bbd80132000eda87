import type { Handlers } from '../../../kits/events.ts'
import { recoverWorkload } from '../controllers/index.ts'
import { flushCache } from '../mechanisms/cache/policy.ts'
import { resumeStalled } from './calls.ts'
import type { SystemContext } from './context.ts'
import { controlOf } from './control.ts'
import type { FaultEvent } from './events.ts'
import { startTraffic } from './traffic.ts'
import type { SystemWorld } from './world.ts'

/** A fault replaces an earlier one of the same kind in the same place. */
export const faultHandlers: Handlers<SystemWorld, FaultEvent, SystemContext> = {
  slow(world, { factor, service }, ctx) {
    const state = world.services[service]!
    state.slowdown = factor
    state.slowedBy = ctx.number
  },
  errors(world, { rate, service }, ctx) {
    const state = world.services[service]!
    state.injectedErrorRate = rate
    state.errorsBy = ctx.number
  },
  recover(world, { fault, service }, ctx) {
    const state = world.services[service]!
    if (fault === 'all' || fault === 'slow') {
      state.slowdown = 1
      state.slowedBy = 0
    }
    if (fault === 'all' || fault === 'errors') {
      state.injectedErrorRate = 0
      state.errorsBy = 0
    }
    recoverWorkload(controlOf(world, ctx.plan.services[service]!, ctx), fault)
  },
  cut(world, { edge }, ctx) {
    world.edges[edge]!.cutBy = ctx.number
  },
  restore(world, { edge }, ctx) {
    world.edges[edge]!.cutBy = 0
    resumeStalled(world, ctx.plan.edges[edge]!, ctx)
  },
  flush: (world, { edge }, ctx) => flushCache(world.edges[edge]!, ctx.plan.edges[edge]!, ctx),
  spike(world, { factor }, ctx) {
    if (factor === world.spike) return
    world.spike = factor
    for (const source of ctx.plan.spec.traffic.keys()) startTraffic(world, source, ctx)
  },
}
