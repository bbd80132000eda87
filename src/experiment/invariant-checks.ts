import type { Invariant } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'

export type Check = Invariant<Params, unknown>['holds']

/**
 * Combines invariant checks into a test for any violation. The first eight get their own call sites so that the JIT
 * can inline them.
 */
export function anyFails(checks: readonly Check[]): Check {
  const none: Check = () => undefined
  const [a = none, b = none, c = none, d = none, e = none, f = none, g = none, h = none, ...more] = checks
  const rest = more.length > 0 ? anyFails(more) : none
  return (world, params, now) =>
    a(world, params, now) === false ||
    b(world, params, now) === false ||
    c(world, params, now) === false ||
    d(world, params, now) === false ||
    e(world, params, now) === false ||
    f(world, params, now) === false ||
    g(world, params, now) === false ||
    h(world, params, now) === false ||
    rest(world, params, now)
}
