import { formatCount, formatDuration, type Millis } from '../../../base/units.ts'
import type { Judge } from '../../../contract/check.ts'
import { findScopes } from '../design/code.ts'
import type { GatewayRequest } from '../model/request.ts'
import type { GatewayCounters, GatewayWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

export type GatewayJudge = Judge<typeof params, GatewayWorld>

/** Judges each request when it gets its response. */
function eachResponse(judge: (request: GatewayRequest, now: Millis) => ReturnType<GatewayJudge>): GatewayJudge {
  const seen = { ok: 0, denied: 0, limited: 0, failed: 0 }
  const kinds = Object.keys(seen) as (keyof typeof seen)[]
  return ({ world: { counts, recent }, now }) => {
    const kind = kinds.find((each) => counts.responses[each] > seen[each])
    if (!kind) return undefined
    seen[kind] += 1
    return judge(recent[kind][(seen[kind] - 1) % recent[kind].length]!, now)
  }
}

const answers: Readonly<Record<string, string>> = {
  token: 'unauthenticated',
  scope: 'forbidden',
  user: 'user-limit',
  global: 'global-limit',
}

function describeFlaw(request: GatewayRequest): string {
  const { granted, required } = findScopes(request)
  if (request.token === 'missing') return 'no token'
  if (request.token === 'noScope') return `a valid token whose scopes, ${JSON.stringify(granted)}, lack "${required}"`
  const token = request.token === 'expired' ? 'an expired token' : 'an unverified token'
  return granted.includes(required) ? token : `${token} that also lacked the scope`
}

/** Bad tokens get their own status, and ordinary users are rejected by no limit other than `allowedLimit`. */
export const admitsCorrectly = (allowedLimit?: string): GatewayJudge =>
  eachResponse((request) => {
    const { number, sender, steps, token, user } = request
    const answer = answers[steps.at(-1)!.gate] ?? 'allow'
    const returned = `but admit() returned "${answer}".`
    if (token !== 'valid') {
      const expected = token === 'noScope' ? 'forbidden' : 'unauthenticated'
      // Limiting a forger before authentication is sound, as long as nobody else pays for it.
      if (answer === expected || (answer === 'user-limit' && token !== 'noScope' && sender !== 'noisy'))
        return undefined
      return `Request ${number} had ${describeFlaw(request)}, ${returned} Expected "${expected}".`
    }
    if (answer === 'allow' || answer === allowedLimit) return undefined
    if (sender === 'noisy')
      return answer === 'user-limit'
        ? undefined
        : `Request ${number} of the greedy user had a valid token, ${returned} Only "user-limit" should stop it.`
    const advice = answer === 'global-limit' ? ' Only admitted requests may count towards the global limit.' : ''
    return `Request ${number} had a valid token and scope, and user-${user} was within the limits, ${returned}${advice}`
  })

/** The least part of its allowance that a client with unlimited demand must get. */
const MIN_ALLOWANCE = 0.85

/** The greedy user, or all clients together, get their burst and their rate from `from` on, and no more. */
export function keepsLimit(scope: 'user' | 'global', from: Millis): GatewayJudge {
  const read = (counts: GatewayCounters): number => (scope === 'user' ? counts.abusiveForwarded : counts.firstAttempts)
  let before = 0
  let worst = { distance: 0, text: '' }
  return ({ world, params: values, now, isEnd }) => {
    if (now <= from) before = read(world.counts)
    const forwarded = read(world.counts) - before
    const burst = values[`${scope}Burst`]
    const rate = values[`${scope}Rate`]
    const allowance = Math.ceil(burst + (rate * Math.max(0, now - from)) / 1000)
    const required = isEnd ? Math.floor(MIN_ALLOWANCE * allowance) : 0
    if (forwarded <= allowance && forwarded >= required) return undefined
    const distance = Math.max(forwarded - allowance, required - forwarded)
    const text =
      `In ${formatDuration(now - from)}, the gateway forwarded ${formatCount(forwarded, 'requests')} of ` +
      `${scope === 'user' ? 'that user' : 'all users'}. A ${scope}Burst of ${burst} and a ${scope}Rate of ${rate} allow ` +
      `${allowance}${forwarded < required ? `, and at least ${required} must pass` : ''}.`
    if (distance > worst.distance) worst = { distance, text }
    return () => worst.text
  }
}

export function respondsWithin(limit: Millis): GatewayJudge {
  let longest = 0
  return eachResponse(({ at, number, tried: [backend] }, now) => {
    longest = Math.max(longest, now - at)
    if (now - at <= limit) return undefined
    return () =>
      `Request ${number} took more than ${formatDuration(limit)}, because it queued at ${nameBackend(backend!)}. ` +
      `The slowest took ${formatDuration(Math.ceil(longest))}.`
  })
}

const nameBackend = (index: number): string => `backend ${index + 1} (index ${index})`

/** A backend's percentage of the requests from `from` to the end, or to `until`, is within the bounds. */
export function sendsShare(index: number, from: Millis, { min = 0, max = 100, until = Infinity }): GatewayJudge {
  let before = { own: 0, all: 0 }
  let isJudged = false
  return ({ world: { counts }, now, isEnd }) => {
    if (now <= from) before = { own: counts.sent[index]!, all: counts.attempts }
    if (isJudged || !(isEnd || now >= until)) return undefined
    isJudged = true
    const own = counts.sent[index]! - before.own
    const all = counts.attempts - before.all
    if (100 * own >= min * all && 100 * own <= max * all) return undefined
    const bound = 100 * own < min * all ? `at least ${min}%` : `at most ${max}%`
    return `From ${formatDuration(from)} on, ${nameBackend(index)} got ${own} of ${all} requests. It must get ${bound}.`
  }
}

/** Limits the requests that fail at a backend in a period. */
export function failsAtMost(limit: number, from: Millis = 0, until: Millis = Infinity): GatewayJudge {
  let before = 0
  let failed = 0
  const describe = () =>
    `${failed} requests were sent there and failed${from > 0 ? ` from ${formatDuration(from)} on` : ''}. The limit is ${limit}.`
  return ({ world: { counts }, now }) => {
    if (now < from) before = counts.stopped.backend
    if (now < until) failed = counts.stopped.backend - before
    return failed > limit ? describe : undefined
  }
}

export const alwaysRoutes: GatewayJudge = ({ world: { counts }, params: { errorsInRow } }) =>
  counts.stopped.balancer > 0
    ? `route() returned undefined after ${formatCount(counts.stopped.backend, 'failures')}, ` +
      `but failureThreshold is ${errorsInRow}, and only failures in a row count.`
    : undefined

/** How long the gateway may take to notice that a backend has recovered. */
const RECOVERY_TIME: Millis = 5000

/** A request may go without a backend only if all of them are down, or were a short time ago. */
export function routesIfPossible(): GatewayJudge {
  let outageAt = -Infinity
  let excused = 0
  return ({ world: { backends, counts }, now }) => {
    if (backends.every(({ condition }) => condition === 'fails')) outageAt = now
    if (now - outageAt <= RECOVERY_TIME) excused = counts.stopped.balancer
    return counts.stopped.balancer > excused
      ? 'route() returned undefined, so a request got a 503 although a backend could serve it.'
      : undefined
  }
}
