import { formatNumber, type Millis } from '../../../base/units.ts'
import { countGuard, findNearest, type Guard, type Guards, timerGuard } from '../../../contract/guard.ts'
import { type Calls, HELD_BY_SERVICE, QUEUED } from '../../../kits/requests/calls.ts'
import { queueCapacityOf } from '../model/index.ts'
import type { ChainWorld } from '../model/world.ts'
import { type ChainParams, selectedServiceIndex } from '../params/index.ts'

/** A call is abandoned at the first timeout of any caller above it. */
function abandonedAt(calls: Calls, call: number): Millis {
  let due = Infinity
  for (let row = call; row >= 0; row = calls.caller[row] ?? -1) due = Math.min(due, calls.deadline[row] ?? Infinity)
  return due
}

/** The nearest timeout among the watched service's calls, and the depth of its queue if that is bounded. */
export function callGuards({ requests: { calls, services } }: ChainWorld, params: ChainParams, now: Millis): Guards {
  const service = selectedServiceIndex(params)
  const isAwaited = (row: number): boolean =>
    calls.service[row] === service && calls.orphan[row] === 0 && ((calls.held[row] ?? 0) & HELD_BY_SERVICE) !== 0
  const timeoutAmong = (isInState: (row: number) => boolean): Guard | undefined => {
    const dueOf = (row: number): Millis => (isAwaited(row) && isInState(row) ? abandonedAt(calls, row) : Infinity)
    const row = findNearest(calls.generation.keys(), dueOf)
    return row === undefined ? undefined : timerGuard(calls.sentAt[row] ?? now, dueOf(row), now)
  }
  const capacity = queueCapacityOf(service, params)
  const queued = services.waiting[service] ?? 0
  return {
    forsakenInLine: timeoutAmong((row) => calls.phase[row] === QUEUED),
    forsakenAtWork: timeoutAmong((row) => calls.startedAt[row] !== 0),
    ...(capacity < Infinity && {
      refuses: {
        ...countGuard(queued, capacity, 'on next call'),
        text: `room for ${formatNumber(Math.max(0, capacity - queued))}`,
      },
    }),
  }
}
