import { returns } from '../../../contract/design/code-slot.ts'
import { Project } from '../../../design/code/project.ts'
import type { HerdContext, HerdWorld } from '../model/world.ts'
import type { HerdParams } from '../params.ts'

/** Runs a user's `RefreshPolicy`. All servers share one instance, as they would share a lock service. */
export const project = new Project<HerdWorld, HerdParams>({
  className: 'RefreshPolicy',
  config: ({ grace, recomputeTime }) => ({ queryTime: recomputeTime, grace }),
})

const withValue = returns.oneOf('serve', 'refresh', 'wait')
const withoutValue = {
  ...returns.oneOf('refresh', 'wait'),
  description: '"refresh" or "wait" while expiresAt is undefined, because the cache has no value to serve',
}

const keyOf = (entry: number): string => `key-${entry + 1}`

/** Asks what a new or waiting reader does. */
export function decideRead(world: HerdWorld, entry: number, ctx: HerdContext): 'serve' | 'refresh' | 'wait' {
  const hasValue = world.cache.version[entry]! > 0
  const args = [keyOf(entry), hasValue ? world.cache.expiresAt[entry] : undefined, ctx.now]
  return project.call(world, ctx, 'read', args, hasValue ? withValue : withoutValue) ?? 'wait'
}

/** Reports the end of a query whose reader has not crashed. */
export function reportRefresh(world: HerdWorld, entry: number, succeeded: boolean, ctx: HerdContext): void {
  project.call(world, ctx, 'onRefreshEnd', [keyOf(entry), succeeded, ctx.now], returns.anything)
}
