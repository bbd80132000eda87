import type { Millis } from '../../../base/units.ts'
import { CANCELLED, OK, type Outcome, TIMEOUT } from '../../../kits/faults.ts'
import { USER } from '../../../kits/requests/calls.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type ChainContext, type ChainWorld, MAX_SPANS_PER_SERVICE, type TraceSpan } from './world.ts'

const { request } = partRegistry.parts

/** How long a finished trace stays visible before the next request is traced. */
const TRACE_HOLD_TIME: Millis = 3000

/** Traces the next request, unless a user-selected one is still in flight. */
export function traceNextRequest({ trace }: ChainWorld): void {
  trace.wanted = true
}

/** Opens a span for an outgoing call if it belongs to the traced request. */
export function traceCallSent(
  world: ChainWorld,
  row: number,
  service: number,
  deadline: Millis,
  ctx: ChainContext,
): void {
  const { requests, trace } = world
  const { calls, services } = requests
  calls.span[row] = -1
  const caller = calls.caller[row]!
  calls.request[row] = caller === USER ? requests.served.offered : calls.request[caller]!
  if (caller === USER && shouldTrace(world, calls.request[row], ctx))
    Object.assign(trace, { wanted: false, user: calls.request[row], open: 0, calls: 0, spans: [] })
  if (calls.request[row] !== trace.user) return
  trace.calls += 1
  const message = caller === USER ? 'asks' : service === services.busy.length - 1 ? 'callsC' : 'callsB'
  ctx.recordPart(request[message], deadline - ctx.now)
  // Limit spans per service, so that downstream retries do not crowd out A's.
  if (trace.spans.filter((span) => span.service === service).length >= MAX_SPANS_PER_SERVICE) return
  calls.span[row] = trace.spans.length
  trace.open += 1
  // Calls made on behalf of an abandoned call start out abandoned.
  const { orphanAt = 0, orphanBy = 0 } = spanOf(world, caller) ?? {}
  const times = { sentAt: ctx.now, deadline, startedAt: 0, orphanAt, leftAt: 0, endedAt: 0, due: 0 }
  const numbers = { call: calls.number[row]!, caller: caller === USER ? 0 : calls.number[caller]!, orphanBy }
  const why = { sent: [message, ctx.number] } as const
  trace.spans.push({ service, attempt: calls.attempt[row]!, ...numbers, outcome: OK, ...times, why })
}

function shouldTrace({ trace }: ChainWorld, user: number, { now, params: { followed } }: ChainContext): boolean {
  if (user === followed) return true
  return trace.open > 0
    ? trace.wanted && trace.user !== followed
    : trace.wanted || now >= trace.endedAt + TRACE_HOLD_TIME
}

/** Returns a call's span, or undefined if its request is not being traced. */
const spanOf = ({ requests: { calls }, trace }: ChainWorld, row: number): TraceSpan | undefined =>
  calls.request[row] === trace.user ? trace.spans[calls.span[row]!] : undefined

/** Highlights a sequence diagram message and links it to the span for the Why panel. */
function recordMessage(
  span: TraceSpan,
  step: keyof TraceSpan['why'],
  message: keyof typeof request,
  ctx: ChainContext,
): void {
  ctx.recordPart(request[message], span.call, ctx.now - span.sentAt, span.deadline - span.sentAt)
  span.why[step] = [message, ctx.number]
}

/** Records that a worker started the call. */
export function traceCallStarted(world: ChainWorld, row: number, ctx: ChainContext): void {
  const span = spanOf(world, row)
  if (!span) return
  span.startedAt = ctx.now
  if (span.service === world.clients.length) recordMessage(span, 'begun', 'starts', ctx)
}

/** Records that an upstream caller abandoned the call. */
export function traceCallAbandoned(world: ChainWorld, row: number, ctx: ChainContext): void {
  const span = spanOf(world, row)
  if (span) Object.assign(span, { orphanAt: ctx.now, orphanBy: ctx.number })
}

/** Records that the service finished with the call. */
export function traceCallLeftService(world: ChainWorld, row: number, outcome: Outcome, ctx: ChainContext): void {
  const span = spanOf(world, row)
  if (!span) return
  const { trace } = world
  span.leftAt = ctx.now
  trace.open -= 1
  if (trace.open === 0) trace.endedAt = ctx.now
  const last = span.service === world.clients.length
  if (outcome === CANCELLED) recordMessage(span, 'left', last ? 'stopsC' : 'stopsB', ctx)
  else if (outcome !== OK || span.service === 0) return
  else if (last) recordMessage(span, 'left', span.orphanAt > 0 ? 'inVain' : 'answersB', ctx)
  else if (span.orphanAt === 0) recordMessage(span, 'left', 'answersA', ctx)
}

/** Records the outcome seen by the caller. */
export function traceCallOutcome(world: ChainWorld, row: number, outcome: Outcome, ctx: ChainContext): void {
  const span = spanOf(world, row)
  if (!span) return
  span.endedAt = ctx.now
  span.outcome = outcome
  if (outcome === TIMEOUT && span.orphanAt === 0) traceCallAbandoned(world, row, ctx)
  if (span.service === 0) recordMessage(span, 'ended', outcome === OK ? 'answers' : 'fails', ctx)
  else if (outcome === TIMEOUT) recordMessage(span, 'ended', span.service === 1 ? 'timeoutA' : 'timeoutB', ctx)
}
