import { CANCELLED, OK, type Outcome, REFUSED, TIMEOUT } from '../../../kits/faults.ts'
import { QUEUED, USER } from '../../../kits/requests/calls.ts'
import { serviceName } from '../../../kits/requests/worst-case.ts'
import { recordStop } from '../../../kits/tracking.ts'
import type { ChainContext, ChainWorld } from './world.ts'

const results: Readonly<Record<number, string>> = {
  [OK]: 'succeeded',
  [REFUSED]: 'was rejected',
  [TIMEOUT]: 'timed out',
  [CANCELLED]: 'was cancelled',
}

const isTracked = ({ requests, tracking }: ChainWorld, row: number): boolean =>
  requests.calls.request[row] === tracking.id

/** Records what happened to a call at its service, if it belongs to the request that was sent by hand. */
export function trackAtService(world: ChainWorld, row: number, ctx: ChainContext, what: string, part?: number): void {
  if (!isTracked(world, row)) return
  const { depth } = ctx.params
  const { attempt, phase, service } = world.requests.calls
  const index = service[row]!
  const atC = phase[row] === QUEUED ? 'queue' : 'last'
  // A long chain is drawn without the services in its middle.
  const object =
    index === depth - 1 ? atC : `workers-${serviceName(index === depth - 2 ? index : Math.min(index, 1), depth)}`
  const text = `${what} at ${serviceName(index, depth)}${attempt[row]! > 1 ? ` (attempt ${attempt[row]})` : ''}`
  recordStop(world.tracking, { at: ctx.now, object, text, parts: part === undefined ? [] : [part] })
}

/** Callers only pass the result on, so their exits are left out unless the diagram shows them. */
export function trackExit(world: ChainWorld, row: number, outcome: Outcome, ctx: ChainContext, part?: number): void {
  if (part === undefined && world.requests.calls.startedAt[row]! > 0) return
  const what = outcome === OK ? 'finished' : outcome === TIMEOUT ? 'was lost' : (results[outcome] ?? 'failed')
  trackAtService(world, row, ctx, what, part)
}

export function trackOutcome(world: ChainWorld, row: number, result: Outcome, { now }: ChainContext): void {
  if (world.requests.calls.caller[row] !== USER || !isTracked(world, row)) return
  const outcome = result === OK ? 'fine' : result === REFUSED ? 'caution' : 'failed'
  recordStop(world.tracking, { at: now, object: 'users', parts: [], text: results[result] ?? 'failed', outcome })
}
