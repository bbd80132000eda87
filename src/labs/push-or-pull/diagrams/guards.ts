import type { Millis } from '../../../base/units.ts'
import {
  findNearest,
  formatCountdown,
  type Guard,
  type Guards,
  nearestGuards,
  timerGuard,
} from '../../../contract/guard.ts'
import { DISCONNECTED, WATCHING } from '../../../engines/reconciliation/watch.ts'
import { type FleetWorld, WATCH } from '../model/world.ts'
import type { FleetParams } from '../params.ts'

/** The nearest reconnect, and the nearest retransmission or resync of an agent that is behind. */
export function watchGuards(world: FleetWorld, { resyncEvery }: FleetParams, now: Millis): Guards {
  const { controllerDown, fleets, lossesInRow, resyncAt, retryAt, retryFrom, stream } = world
  const findFirst = (times: Float64Array, isWaiting: (agent: number) => boolean): number | undefined =>
    findNearest(times.keys(), (agent) => (isWaiting(agent) ? (times[agent] ?? Infinity) : Infinity))
  const retryOf = (agent: number | undefined, blockedBy?: string): Guard | undefined => {
    if (agent === undefined) return undefined
    const due = retryAt[agent] ?? now
    return {
      ...timerGuard(retryFrom[agent] ?? now, due, now, blockedBy),
      text: `retry in ${formatCountdown(due - now)}`,
    }
  }
  const disconnected = findFirst(retryAt, (agent) => stream[agent] === DISCONNECTED)
  const unheard = findFirst(retryAt, (agent) => lossesInRow[agent] !== 0)
  const drifted = findFirst(resyncAt, (agent) => stream[agent] === WATCHING && fleets[WATCH]?.drifted[agent] === 1)
  const resync = drifted !== undefined && resyncEvery > 0 ? resyncAt[drifted] : undefined
  return nearestGuards([
    { resumes: retryOf(disconnected, controllerDown ? 'server down' : 'request sent'), repairs: retryOf(unheard) },
    resync === undefined ? {} : { repairs: timerGuard(resync - resyncEvery, resync, now) },
  ])
}
