import { CLIENT_ERROR, CONNECTION_ERROR, OK, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import { isTracked, trackCall } from '../../../kits/requests/tracked-call.ts'
import { recordHandlingState } from '../../../kits/tracking.ts'
import type { BreakerContext, BreakerWorld } from './world.ts'

const admissions: Readonly<Record<string, string>> = {
  probe: 'was allowed as a probe',
  refused: 'was rejected by the breaker',
}

const results: Readonly<Record<number, string>> = {
  [OK]: 'succeeded',
  [CONNECTION_ERROR]: 'failed to connect',
  [TIMEOUT]: 'timed out',
  [SERVER_ERROR]: 'failed with a server error',
  [CLIENT_ERROR]: 'failed with a client error',
  [REFUSED]: 'failed because the backend’s queue was full',
}

export function trackAdmission(
  world: BreakerWorld,
  ctx: BreakerContext,
  row: number,
  admission: string,
  parts: readonly number[],
): void {
  if (world.audit.state === 'disabled') trackCall(world, row, ctx, 'calls', 'bypassed the disabled breaker', parts)
  else trackCall(world, row, ctx, 'breaker', admissions[admission] ?? 'was allowed by the breaker', parts)
  if (isTracked(world, row)) recordHandlingState(world.tracking, world.breaker.state)
}

export function trackResult(world: BreakerWorld, ctx: BreakerContext, row: number, parts: readonly number[]): void {
  const outcome = world.requests.calls.outcome[row]!
  trackCall(world, row, ctx, 'users', results[outcome]!, parts, outcome === OK ? 'fine' : 'failed')
}
