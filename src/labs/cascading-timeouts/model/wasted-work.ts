import type { Millis } from '../../../base/units.ts'
import { HELD_BY_SERVICE, PROCESSING } from '../../../kits/requests/calls.ts'
import type { ChainWorld } from './world.ts'

/** The time that C has worked on abandoned calls, including those that it has not finished. */
export function measureWastedWork({ requests: { calls, services }, stats }: ChainWorld, now: Millis): Millis {
  const last = services.busy.length - 1
  let wasted = stats.wasted
  for (let row = 0; row < calls.held.length; row += 1) {
    const isAtWork = (calls.held[row]! & HELD_BY_SERVICE) !== 0 && calls.phase[row] === PROCESSING
    if (isAtWork && calls.service[row] === last && calls.orphan[row] === 1) wasted += now - calls.startedAt[row]!
  }
  return wasted
}
