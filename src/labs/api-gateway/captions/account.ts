import { formatCount, formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { describeLastAttempt, describeThreshold, findRequest } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type GatewayEvent, type GatewayWorld, pooledBackends, recentRate } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { countCrashedBackends } from '../probes.ts'
import { countQueuedAttempts, ejectionCauses, faults } from './causes.ts'

type GatewayInquiry = Inquiry<typeof params, GatewayWorld, GatewayEvent>

const { backend, breaker, gates, tries, users } = partRegistry.parts

/** The events that the state of the backends explains. */
const poolParts: readonly number[] = [
  tries.fails,
  tries.timesOut,
  tries.givesUp,
  tries.noBudget,
  tries.nobody,
  backend.barred,
  backend.failsTrial,
  backend.panics,
  breaker.barred,
  breaker.failsTrial,
  users.slows,
]

const formatRate = (rate: number): string => `${formatNumber(Math.round(rate))} per second`

/** Names what is wrong with the backends, or else compares their load with their capacity. */
function describeRootCause({ now, params: values, world }: GatewayInquiry): string {
  const pool = pooledBackends(world)
  const capacity = (pool.length * values.workers * 1000) / values.serviceTime
  const admitted = recentRate(world, ({ arrived, responses }) => arrived - responses.limited - responses.denied)
  const crashed = countCrashedBackends(world, now)
  if (crashed > 0)
    return `A poison request crashes any backend that processes it, and it has taken down ${crashed} of ${pool.length}.`
  const load = `Requests pass the filters at ${formatRate(admitted)}`
  if (Math.round(admitted) > capacity)
    return `${load}, but the backends can serve only ${formatRate(capacity)}, so they queue.`
  const broken = pool.flatMap(({ condition }, index) =>
    condition === 'healthy' ? [] : `${index + 1} ${faults[condition]}`,
  )
  const refusing = `Backends refuse ${formatQuantity(values.flaky, 'share')} of connections.`
  if (broken.length > 0)
    return `Backend ${broken.slice(0, 2).join(', and backend ')}.${values.flaky > 0 ? ` ${refusing}` : ''}`
  if (values.flaky > 0) return refusing
  // The cause of the ejections has passed.
  if (pool.some(({ state }) => state !== 'used')) return ''
  const queued = countQueuedAttempts(world)
  const queues = queued > 0 ? `, but their queues hold ${formatCount(queued, 'attempts')}` : ''
  return `${load}. The backends can serve ${formatRate(capacity)}, at ${formatDuration(values.serviceTime)} each${queues}.`
}

function describeEjections({ params: values, world }: GatewayInquiry): string | undefined {
  const out = pooledBackends(world).filter(({ state }) => state !== 'used')
  if (out.length === 0) return undefined
  const causes = [...new Set(out.map(({ lastFailure }) => ejectionCauses[lastFailure]))].join(' and ')
  return (
    `A backend is ejected after ${describeThreshold(values)}, which has removed ${out.length} of ` +
    `${values.backends} because of ${causes}.`
  )
}

function describeRequest({ now, occurrence, world }: GatewayInquiry): string | undefined {
  const request = findRequest(world, occurrence?.values['request'])
  if (!request) return undefined
  const name = `request ${formatNumber(request.number)}`
  return request.status === 200
    ? `The response to ${name} took ${formatDuration(Math.round(now - request.at))}.`
    : `For ${name}, ${describeLastAttempt(request)}.`
}

function explainLimit({ caption, occurrence, world }: GatewayInquiry): string | undefined {
  const request = findRequest(world, occurrence!.values['request'])
  const stage = caption?.figures?.['stage'] ?? request?.steps.find(({ result }) => result === 'over')?.gate
  const limit = [...world.limitChains.before.limits, ...world.limitChains.after.limits].find(
    ({ name }) => name === stage,
  )
  if (!limit) return undefined
  const sharing = { address: 'for each address', user: 'for each user', global: 'for all clients together' }[limit.name]
  const result = hasKind(caption, 'limit')
    ? 'Legitimate requests found that bucket empty, so they were rejected.'
    : `Request ${formatNumber(occurrence!.values['request']!)}, from ` +
      `${request?.sender === 'user' ? 'a user' : 'a flooding client'}, found that bucket empty, ` +
      'so it never reached a backend.'
  return (
    `Requests arrive at ${formatRate(recentRate(world, ({ arrived }) => arrived))}. ` +
    `The ${limit.name} limit allows ${formatNumber(limit.rate)} per second ${sharing}, ` +
    `with a burst of ${formatNumber(limit.burst)}. ${result}`
  )
}

function explainOverload(inquiry: GatewayInquiry): string {
  const { occurrence, params: values, world } = inquiry
  if (findRequest(world, occurrence!.values['request'])?.steps.at(-1)?.result === 'crowded')
    return (
      `${describeRootCause(inquiry)} The gateway holds at most ` +
      `${formatCount(values.maxRequests, 'requests')}, ` +
      'and rejects further ones with 503.'
    ).trim()
  return (
    `Requests arrive at ${formatRate(recentRate(world, ({ arrived }) => arrived))}, and checking a signature takes ` +
    `${formatDuration(values.verifyCost)}. The checks queue up, so the gateway rejects requests with 503, valid or not.`
  )
}

function explainNewTokens({ caption, params: values }: GatewayInquiry): string {
  return caption!.figures!['isEarly']
    ? `The issuer’s clock is ${formatDuration(values.issuerAhead)} ahead, ` +
        `and the gateway tolerates ${formatDuration(values.skew)}. ` +
        'A new token therefore seems to start in the future, and gets 401.'
    : `The issuer signs with a new key, and the gateway fetches keys only every ${formatDuration(values.keysEvery)}. ` +
        'Until then, tokens with that key get 401.'
}

/** Tells how a flood, an overload or a faulty backend led to the event. */
export function account(inquiry: GatewayInquiry): string | undefined {
  const { caption, occurrence } = inquiry
  const part = occurrence?.part ?? -1
  if (part === gates.beforeRefused || part === gates.afterRefused) return explainLimit(inquiry)
  if (part === gates.overloaded) return explainOverload(inquiry)
  if (hasKind(caption, 'newTokens')) return explainNewTokens(inquiry)
  if (!caption && !poolParts.includes(part)) return undefined
  return [describeRootCause(inquiry), describeEjections(inquiry), describeRequest(inquiry)].filter(Boolean).join(' ')
}
