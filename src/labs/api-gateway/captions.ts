import { formatCount, formatDuration, formatNumber } from '../../base/units.ts'
import { type Caption, MAX_CAPTION_LENGTH } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { canEject } from '../../engines/health/outlier.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { GatewayRequest, GatewayStage } from './model/request.ts'
import {
  countInLastSecond,
  type GatewayEvent,
  type GatewayWorld,
  type NoRetryReason,
  pooledBackends,
  recentErrorRate,
  TICK_INTERVAL,
} from './model/world.ts'
import { params } from './params/index.ts'
import { countUnconnectedBackends, trafficShares } from './probes.ts'

type GatewayRunState = RunState<typeof params, GatewayWorld>

const percent = (share: number): string => `${Math.round(100 * share) || 0}%`
const faults = {
  fails: 'fails fast with 500',
  silent: 'is unresponsive',
  refuses: 'refuses connections',
  slow: 'is slow',
}
const noRetryLabels: Readonly<Record<NoRetryReason, string>> = {
  noBudget: 'the retry budget is spent',
  postSent: 'a POST was already sent',
  notRetried: '“Retry on” excludes this failure',
  noTries: 'all attempts are used',
  noTime: 'the request timed out',
  nobody: 'no other backend is left',
}

const ejectionCauses = {
  overload: 'overload',
  full: 'full queues',
  timeout: 'timeouts',
  refused: 'connection errors',
  reset: 'crashes',
  error: 'server errors',
}

const hasCrashedBackend = ({ now, world }: GatewayRunState): boolean =>
  pooledBackends(world).some(({ crashedUntil }) => now < crashedUntil)

/** Says why the first ejected backend was ejected, or returns an empty string. */
function describeEjectionCause(world: GatewayWorld): string {
  const ejected = pooledBackends(world).find(({ state }) => state !== 'used')
  return ejected ? ` because of ${ejectionCauses[ejected.lastFailure]}` : ''
}

/** Explains why long-lived connections leave some backends idle, or returns an empty string. */
function describeUnconnected({ world, params: values }: GatewayRunState): string {
  const idle = countUnconnectedBackends(world)
  if (!values.longLived || idle === 0) return ''
  const reason =
    values.users < values.backends
      ? 'there are fewer connections than backends'
      : values.maxConnectionAge > 0
        ? `users reconnect only after about ${formatDuration(values.maxConnectionAge)}`
        : 'users keep their connections to the others'
  return `No traffic reaches ${formatNumber(idle)} of ${formatNumber(values.backends)} backends: ${reason}.`
}

/** Appends the main reason why failed requests were not retried, and the second one if the caption has room. */
function addNoRetryReasons(text: string, { world, params: values }: GatewayRunState): string {
  const [main, second] = (Object.keys(noRetryLabels) as NoRetryReason[])
    .map((reason) => ({ reason, count: countInLastSecond(world, ({ notRetried }) => notRetried[reason]) }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count)
    .map(({ reason }) => noRetryLabels[reason])
  if (values.tries === 1 || !main) return text
  const both = `${text} Retries stop as ${main} or ${second}.`
  return second && both.length <= MAX_CAPTION_LENGTH ? both : `${text} Retries stop as ${main}.`
}

/** Describes the most significant backend problem, or returns an empty string. */
function describeBackends(state: GatewayRunState): string {
  const { world, params: values } = state
  const { health, watched } = world
  const backends = pooledBackends(world)
  const { condition, state: watchedState } = backends[watched]!
  const out = backends.filter((backend) => backend.state !== 'used').length
  if (backends.some((backend) => backend.state === 'usedAnyway'))
    return 'Panic mode: ejected backends also receive traffic.'
  if (hasCrashedBackend(state)) return 'A poison request crashed each backend it reached.'
  if (condition !== 'healthy' && watchedState === 'used') {
    const rule = world.code ? 'Your code' : `“${params.balance.options[values.balance].label}”`
    const share = trafficShares(world)[watched]!
    const traffic = Number.isNaN(share) ? '' : ` ${rule} sends it ${percent(share)} of all attempts.`
    const capped = health.outliers.overflows > 0 && !canEject(health.outliers, health.outlierRules)
    const effect =
      condition === 'fails' && !capped && values.balance !== 'roundRobin' && values.balance !== 'random'
        ? ', so it looks idle'
        : ''
    const detail = `Backend ${watched + 1} ${faults[condition]}${effect}.${traffic}`
    return capped ? `${detail} The ejection limit keeps it in the pool.` : detail
  }
  const checks = values.guard === 'breaker' ? 'Circuit breakers' : 'Health checks'
  if (out > 0)
    return `${checks} have ejected ${out} of ${formatCount(backends.length, 'backends')}${describeEjectionCause(world)}.`
  const unconnected = describeUnconnected(state)
  if (unconnected) return unconnected
  const queued = world.requests.services.waiting.reduce((sum, waiting) => sum + waiting)
  if (queued > values.workers * backends.length) return `${formatNumber(queued)} attempts are queued at the backends.`
  if (values.flaky === 0) return ''
  const isRetrying = countInLastSecond(world, ({ attempts, firstAttempts }) => attempts - firstAttempts) > 0
  return `Some connections are refused${isRetrying ? ' and retried on another backend' : ''}.`
}

/** Explains why legitimate requests failed at a stage. */
function causeAt(gate: GatewayStage, state: GatewayRunState): string {
  if (gate === 'backend') return describeBackends(state) || 'Attempts failed or timed out.'
  if (gate === 'balancer') {
    if (hasCrashedBackend(state)) return 'A poison request crashed each backend it reached, which left none available.'
    const cause = describeEjectionCause(state.world)
    return cause && state.params.guard === 'breaker'
      ? `Circuit breakers opened${cause}, which left no backend available.`
      : `No backend was available${cause}.`
  }
  if (
    Object.values(state.world.recent)
      .flat()
      .some(({ steps }) => steps.at(-1)?.result === 'codeRejected' && steps.at(-1)?.gate === gate)
  )
    return `Your code rejects legitimate users at the ${gate} ${gate === 'token' || gate === 'scope' ? 'check' : 'limit'}.`
  if (gate !== 'token') return `The ${gate} limit is rejecting legitimate users.`
  if (state.now - state.last(partRegistry.parts.gates.overloaded) <= 1000 + TICK_INTERVAL)
    return state.world.recent.failed.some(({ steps }) => steps.at(-1)?.result === 'crowded')
      ? `The gateway is at its limit of ${formatNumber(state.params.maxRequests)} concurrent requests.`
      : 'The gateway is overloaded at the token check.'
  return state.params.issuerAhead > state.params.skew
    ? 'New tokens are not valid yet.'
    : 'New tokens are signed with an unknown key.'
}

/** Reports how many legitimate requests failed in the last second, and the main cause. */
export function caption(state: GatewayRunState): Caption {
  const { world } = state
  const all = countInLastSecond(world, ({ legitimate }) => legitimate)
  const hurt = countInLastSecond(world, (counts) => counts.failed)
  if (all === 0) {
    const { waiting } = world.requests.served
    const pending = waiting > 0 ? ` The gateway is still handling ${formatNumber(waiting)}.` : ''
    return { tone: 'idle', text: `**No legitimate request** completed in the last second.${pending}` }
  }
  if (hurt === 0) {
    const limited = countInLastSecond(world, ({ responses }) => responses.limited)
    const detail =
      describeBackends(state) ||
      (limited > 0 ? `Rate limits rejected ${formatNumber(limited)} of the other clients’ requests.` : '')
    return { tone: 'fine', text: `**Every legitimate request** in the last second succeeded. ${detail}`.trim() }
  }
  const at = (gate: GatewayStage) => countInLastSecond(world, ({ failedAt }) => failedAt[gate])
  const worst = (Object.keys(world.counts.failedAt) as GatewayStage[]).reduce((max, gate) =>
    at(gate) > at(max) ? gate : max,
  )
  const text = `${causeAt(worst, state)} In the last second, **${formatNumber(hurt)} of ${formatCount(all, 'requests')}** failed.`
  return {
    tone: recentErrorRate(world) >= 0.05 ? 'failed' : 'caution',
    text: worst === 'backend' ? addNoRetryReasons(text, state) : text,
  }
}

/** Returns recent requests that took a flowchart edge, or recent failed requests for a state transition. */
export function evidence(part: number, { world }: GatewayRunState): DecisionEvidence {
  const inFlow = part < partRegistry.parts.backend.barred
  const found = inFlow
    ? Object.values(world.recent)
        .flat()
        .filter(({ edges }) => edges & (1 << part))
    : world.recent.failed
  const item = ({ number: request, status, steps, event }: GatewayRequest) => {
    const tokens = steps.find(({ result }) => result === 'over')?.numbers[0]
    return { label: `${request}: ${tokens ?? status}`, tone: status === 200 ? 'fine' : 'failed', event } as const
  }
  return {
    title: inFlow
      ? 'Recent requests on this path, with their status or remaining tokens.'
      : 'Recent requests that returned 5xx.',
    items: found
      .toSorted((a, b) => a.event - b.event)
      .slice(-3)
      .map(item),
  }
}

const eventDescriptions: Partial<Record<GatewayEvent['type'], string>> = {
  verified: 'the token was checked',
  worked: 'a backend finished its work',
  answer: 'an attempt failed',
  timeout: 'an attempt timed out',
  again: 'the retry backoff ended',
}

/** Returns a one-line description of an event for the log. */
export const describeEvent = (event: GatewayEvent): string | undefined =>
  'call' in event && eventDescriptions[event.type]
    ? `Request ${event.call}: ${eventDescriptions[event.type]}`
    : undefined
