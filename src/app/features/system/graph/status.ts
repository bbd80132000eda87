import { formatNumber, formatPercent } from '../../../../base/units.ts'
import type { CallData, Flow, ServiceData } from '../../../../labs/system/view/data.ts'

export type StatusTone = 'fine' | 'caution' | 'failed' | 'idle'

/** Error ratios from which a service or call is shown as degraded and as failing, as on the timeline. */
const DEGRADED = 0.05
const FAILING = 0.5

export const formatRate = ({ rate }: Flow): string => `${formatNumber(Math.round(rate))}/s`

export const formatErrors = ({ errorRatio }: Flow): string =>
  `${errorRatio > 0 && errorRatio < 0.01 ? '<1%' : formatPercent(errorRatio)} errors`

export function flowTone({ rate, errorRatio }: Flow): StatusTone {
  if (errorRatio >= FAILING) return 'failed'
  if (errorRatio >= DEGRADED) return 'caution'
  return rate > 0 ? 'fine' : 'idle'
}

const queueTones: Readonly<Record<string, StatusTone>> = { degraded: 'caution', failing: 'failed' }

/** A service is also degraded while more requests wait than its workers can hold. */
export function serviceTone(service: ServiceData): StatusTone {
  if (service.messages) return queueTones[service.messages.status] ?? flowTone(service)
  if (service.replicas === 0) return 'idle'
  const tone = service.ready === 0 ? 'failed' : flowTone(service)
  return tone !== 'failed' && (service.queue > service.workers || service.fault) ? 'caution' : tone
}

/** Whether no attempt gets through: the link is cut, or the breakers of all calling replicas are open. */
export const isCallBlocked = ({ breakers, isCut }: CallData): boolean =>
  isCut || (breakers !== undefined && breakers.open > 0 && breakers.open === breakers.total)

export function callTone(call: CallData): StatusTone {
  const tone = isCallBlocked(call) ? 'failed' : flowTone(call)
  const { open = 0, halfOpen = 0 } = call.breakers ?? {}
  return tone !== 'failed' && open + halfOpen > 0 ? 'caution' : tone
}

export const formatReplicas = ({ ready, replicas }: ServiceData): string =>
  `${ready === replicas ? '' : `${ready}/`}${replicas} ${replicas === 1 ? 'replica' : 'replicas'}`

/** The figures of a message queue. */
export const describeMessages = (
  queue: number,
  { deadLettered, inFlight }: NonNullable<ServiceData['messages']>,
): readonly string[] => [
  `backlog ${formatNumber(queue)}`,
  `${formatNumber(inFlight)} in flight`,
  `${formatNumber(deadLettered)} dead`,
]

function describeBreakers({ open, halfOpen, total }: NonNullable<CallData['breakers']>): string {
  if (open > 0) return open === total ? 'breaker open' : `${open} of ${total} open`
  if (halfOpen > 0) return halfOpen === total ? 'half-open' : `${halfOpen}/${total} half-open`
  return 'breaker closed'
}

/** The lines of a call's label. The errors of a traffic source are shown on the clients. */
export function describeCall(call: CallData): readonly string[] {
  const errors = call.from !== undefined && call.errorRatio >= DEGRADED && formatErrors(call)
  const lines = [
    call.note,
    formatRate(call),
    call.isCut ? 'link cut' : errors,
    call.breakers && describeBreakers(call.breakers),
  ]
  return lines.filter((line) => typeof line === 'string')
}

/** The most important fact about a service, for the compact graph. */
export function summarizeService(service: ServiceData): string {
  if (service.messages) return `queue ${formatNumber(service.queue)}`
  if (service.replicas === 0) return '0 replicas'
  if (service.ready === 0) return 'down'
  if (service.errorRatio >= DEGRADED) return formatErrors(service)
  if (service.queue > service.workers) return `queue ${formatNumber(service.queue)}`
  return service.fault ?? `${formatRate(service)} ×${service.ready}`
}
