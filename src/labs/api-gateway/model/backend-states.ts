import { backendMachine } from '../../../engines/gateway/machine.ts'
import { getBackendState, nextBackendTransition } from '../../../engines/gateway/passive-health.ts'
import { collectParts } from '../../../kits/tracking.ts'
import { getReportedState } from '../design/code.ts'
import { isBreakerEdge } from '../diagrams/breaker.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { GatewayRequest } from './request.ts'
import type { GatewayContext, GatewayWorld } from './world.ts'

/** Advances each backend's state machine to match its health check. */
export function syncBackendStates(world: GatewayWorld, ctx: GatewayContext): void {
  const { backends, health } = world
  const { now, params } = ctx
  for (let index = 0; index < params.backends; index += 1) {
    const backend = backends[index]!
    const state = world.code ? getReportedState(world, index) : getBackendState(health, params, index, now)
    while (backend.state !== state) {
      const edge = nextBackendTransition(backend.state, state)
      backend.state = backendMachine.next(backend.state, edge)
      backend.since = now
      ctx.recordPart(
        partRegistry.parts.backend[edge],
        index + 1,
        params.guard === 'nginx' ? params.maxFails : params.errorsInRow,
      )
      if (params.guard === 'breaker' && isBreakerEdge(edge)) ctx.recordPart(partRegistry.parts.breaker[edge], index + 1)
    }
  }
}

/** The health transitions that an attempt causes are part of a tracked request's path. */
export function syncAfterAttempt(world: GatewayWorld, { path, steps }: GatewayRequest, ctx: GatewayContext): void {
  const parts: number[] = []
  syncBackendStates(world, path ? collectParts(ctx, parts) : ctx)
  for (const part of parts) path?.push({ step: steps.length, part })
}
