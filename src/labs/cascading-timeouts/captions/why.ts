import { formatCount, formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { serviceName } from '../../../kits/requests/worst-case.ts'
import { serviceCapacity } from '../charts.ts'
import { describeRejection, formatRounded } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type ChainEvent, type ChainWorld, SLOW_CALL_FACTOR } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { probes } from '../probes.ts'

type ChainInquiry = Inquiry<typeof params, ChainWorld, ChainEvent>

const { call, request, retry, use } = partRegistry.parts

/** From this many calls at C per user, retries are a notable part of its load. */
const AMPLIFIED = 1.2

/** Names the fault that is switched on, as the cause of an event. */
function describeFault({ occurrence, params: values }: ChainInquiry): string | undefined {
  const { connectionErrors, errorShare, loss, service, serviceTime, slowFactor, slowShare } = values
  if (service === 'stopped') return 'C is stopped, so calls stay in its queue until their callers time out.'
  const errors =
    errorShare > 0
      ? `C returns an error for ${formatQuantity(errorShare, 'share')} of its calls.`
      : connectionErrors > 0
        ? `C refuses ${formatQuantity(connectionErrors, 'share')} of its connections.`
        : loss > 0
          ? `The network loses ${formatQuantity(loss, 'share')} of the calls.`
          : undefined
  const usual = serviceTime * (service === 'slow' ? slowFactor : 1)
  const slowness =
    slowShare > 0
      ? `At C, ${formatQuantity(slowShare, 'share')} of calls take ${formatDuration(usual * SLOW_CALL_FACTOR)} ` +
        `instead of ${formatDuration(usual)}.`
      : service === 'slow'
        ? `C is slow, so a call takes ${formatDuration(usual)} instead of ${formatDuration(serviceTime)}.`
        : undefined
  return occurrence?.part === call.errs ? errors : (slowness ?? errors)
}

/** Compares C's load with its capacity, if it has a queue or no other cause explains the event. */
function describeLoad({ now, params: values, world }: ChainInquiry, hasFault: boolean): string | undefined {
  const line = world.requests.services.waiting.at(-1)!
  const perUser = probes.perUser.read(world, values, now)
  const retries =
    perUser >= AMPLIFIED ? `, and retries turn each into ${formatNumber(Math.round(perUser * 10) / 10)} calls` : ''
  const demand = `Users send ${formatCount(values.arrivalRate, 'requests')} per second${retries}`
  if (values.service === 'stopped' || (hasFault && line === 0)) return retries ? `${demand}.` : undefined
  const queue = line > 0 ? `, and its queue holds ${formatCount(line, 'calls')}` : ''
  return `${demand}. C can finish ${formatNumber(serviceCapacity(values))} per second${queue}.`
}

/** Describes a deadline check at a service whose calls the diagram does not record. */
function describeUpstreamRejection({ params: { depth }, world: { stats } }: ChainInquiry): string {
  const { estimate, left, service } = stats.rejection
  const reached = `When a worker of ${serviceName(service, depth)} took a call`
  return left <= 0
    ? `${reached}, its deadline had passed, so it was rejected.`
    : `${reached}, it had ${formatRounded(left)} left. Calls there take about ${formatRounded(estimate)}, ` +
        'so the deadline check rejected it.'
}

/** Says what happened to the call of the event. Returns undefined for an event that is no part of an overload. */
function describeResult(inquiry: ChainInquiry): string | undefined {
  const { caption, occurrence, world } = inquiry
  const { call: number = 0, waited = 0, worked = 0, left = 0, useless } = occurrence?.values ?? {}
  const name = `call ${formatNumber(number)}`
  const { cancels } = world.rules
  const isRejecting = hasKind(caption, 'rejectsLate') || hasKind(caption, 'rejectsAll')
  if (isRejecting && occurrence?.part !== call.refuses) return describeUpstreamRejection(inquiry)
  switch (occurrence?.part) {
    case call.forsakenInLine:
      return `A caller gave up on ${name} after it had queued for ${formatRounded(waited)}.`
    case call.forsakenAtWork:
      return (
        `A caller gave up on ${name} after ${formatRounded(worked)} of processing, ` +
        (cancels ? 'so that work was wasted.' : 'and without cancellation the work goes on.')
      )
    case call.forNobody:
      return `Nothing stopped ${name} when its caller gave up, so it wasted ${formatRounded(worked)} of a worker’s time.`
    case call.refuses:
      return `Call ${formatNumber(number)} was rejected. ${describeRejection(inquiry, waited, left)}`
    case call.errs:
      return `Call ${formatNumber(number)} was one that failed.`
    case retry.counts:
      return `The attempt to call the next service for ${name} failed.`
    case request.fails:
      return `The user’s request failed after ${formatRounded(waited)}.`
    case use.tips:
      return `Callers had given up on ${useless} of the last 10 calls that C finished.`
    case use.stops:
    case use.startsFailing:
    case use.fallsShort:
      return ''
    case call.begins:
      return caption && `Call ${formatNumber(number)} waited ${formatRounded(waited)} for a worker.`
    case call.answers:
      return caption && `Call ${formatNumber(number)} finished while its caller was still waiting.`
    default:
      return caption && ''
  }
}

/** Tells how a fault or an overload at C led to the event. */
export function account(inquiry: ChainInquiry): string | undefined {
  const result = describeResult(inquiry)
  if (result === undefined) return undefined
  const fault = describeFault(inquiry)
  return [fault, describeLoad(inquiry, fault !== undefined), result].filter(Boolean).join(' ')
}
