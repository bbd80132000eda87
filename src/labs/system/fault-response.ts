import { formatCount, formatNumber, formatPercent, type Millis } from '../../base/units.ts'
import type { Curves, FaultResponse, SideEffect } from '../../contract/fault-response.ts'
import { expectedLatencies, totalBackoff } from './model/expected.ts'
import type { EdgePlan, Plan, ServicePlan } from './model/plan.ts'
import { CLIENTS } from './model/topology.ts'
import type { ProbeSpec } from './spec/types.ts'
import { plainTitle } from './titles.ts'

type Reaction = readonly [time: Millis, mechanism: string]

/** A mechanism must be able to act this many times, so that its reaction has consequences while the fault lasts. */
const CYCLES = 2
/** A fault is not held until a longer TTL expires. Flushing the cache shows the effect of losing it. */
const MAX_AWAITED_TTL: Millis = 300_000
/** Retries that multiply a call's attempts by less than this are not reported. */
const MIN_AMPLIFICATION = 1.5
/** Fewer attempts or reads between two samples are too noisy to compare. */
const MIN_SAMPLE = 30

const callName = ({ services }: Plan, { from, to }: EdgePlan): string =>
  `from ${from === CLIENTS ? 'the clients' : plainTitle(services[from]!)} to ${plainTitle(services[to]!)}`

const detectionTime = (probe: ProbeSpec | undefined): Millis =>
  probe ? probe.initialDelay + probe.period * probe.failureThreshold + probe.timeout : 0

function serviceReactions(service: ServicePlan): readonly Reaction[] {
  const { autoscaler, livenessProbe, readinessProbe, startupTime } = service.spec
  const name = plainTitle(service)
  const scaling = autoscaler ? autoscaler.scaleDownWindow + CYCLES * autoscaler.period + startupTime : 0
  return [
    [CYCLES * startupTime, `the startup of ${name}`],
    [CYCLES * detectionTime(readinessProbe), `the readiness probe of ${name}`],
    [livenessProbe ? CYCLES * detectionTime(livenessProbe) + startupTime : 0, `the liveness probe of ${name}`],
    [scaling, `the autoscaler of ${name}`],
  ]
}

function edgeReactions(plan: Plan, edge: EdgePlan): readonly Reaction[] {
  const { attempts, cache, timeout } = edge
  const name = callName(plan, edge)
  const waiting = (timeout < Infinity ? attempts * timeout : 0) + totalBackoff(edge)
  const breaker = plan.services[edge.from]?.spec.calls.find(({ to }) => to === plan.services[edge.to]!.name)?.breaker
  return [
    [CYCLES * expectedLatencies(plan)[edge.index]!.usual, `a request ${name}`],
    [CYCLES * waiting, `the ${attempts > 1 ? 'retry schedule' : 'timeout'} ${name}`],
    [breaker ? waiting + (breaker.window ?? 0) + (breaker.openWait ?? 0) : 0, `the circuit breaker ${name}`],
    [cache && cache.ttl <= MAX_AWAITED_TTL ? cache.ttl : 0, `the expiry of the cache ${name}`],
  ]
}

const last = (curve: Float64Array): number => curve.at(-1)!
const countUnserved = (curves: Curves): number =>
  last(curves('failed')) + last(curves('late')) + last(curves('overdue'))
const increases = (curve: Float64Array): readonly number[] =>
  [...curve.subarray(1)].map((value, i) => value - curve[i]!)

function serviceEffects(service: ServicePlan): readonly SideEffect[] {
  const { autoscaler, livenessProbe, readinessProbe } = service.spec
  const name = plainTitle(service)
  const [restarts, replicas, ready, probeFailures] = ['restarts', 'replicas', 'ready', 'probeFailures'].map(
    (probe) => `${service.name}.${probe}`,
  ) as [string, string, string, string]
  const failedProbes = (run: Curves, baseline: Curves): boolean =>
    last(run(probeFailures)) > last(baseline(probeFailures))
  const restarting: SideEffect = {
    probes: [restarts, probeFailures],
    describe(run, baseline) {
      const count = last(run(restarts)) - last(baseline(restarts))
      return count > 0 && failedProbes(run, baseline)
        ? `Probes of ${name} failed, and it had ${formatCount(count, 'restarts')}.`
        : undefined
    },
  }
  const unready: SideEffect = {
    probes: [ready, probeFailures],
    describe: (run, baseline) =>
      failedProbes(run, baseline) && run(ready).includes(0) && !baseline(ready).includes(0)
        ? `Failed probes left ${name} without a ready replica.`
        : undefined,
  }
  const scaling: SideEffect = {
    probes: [replicas],
    describe(run, baseline) {
      const own = run(replicas)
      const usual = baseline(replicas)
      const changes = [...own].map((count, i) => count - usual[i]!)
      const fewest = Math.min(...changes)
      const most = Math.max(...changes)
      const at = changes.indexOf(-fewest >= most ? fewest : most)
      if (Math.abs(changes[at]!) <= usual[at]! / 4) return undefined
      const direction = changes[at]! < 0 ? 'down' : 'up'
      return `The autoscaler scaled ${name} ${direction} to ${formatCount(own[at]!, 'replicas')} instead of ${usual[at]}.`
    },
  }
  return [
    ...(livenessProbe ? [restarting] : []),
    ...(readinessProbe ? [unready] : []),
    ...(autoscaler ? [scaling] : []),
  ]
}

/** Returns the median of an edge's attempts while they are often retries, as a multiple of the baseline's, or 0. */
function measureAmplification({ key }: EdgePlan, run: Curves, baseline: Curves): number {
  const retries = increases(run(`${key}.retries`))
  const attempts = increases(run(`${key}.requests`))
    .filter((count, i) => count >= MIN_SAMPLE && retries[i]! > count / 4)
    .sort((a, b) => a - b)
  const usual = last(baseline(`${key}.requests`)) / retries.length
  return usual > 0 ? (attempts[attempts.length >> 1] ?? 0) / usual : 0
}

/** Reports the call whose attempts were multiplied most. */
function retryEffect(plan: Plan): SideEffect {
  const retried = plan.edges.filter(({ attempts }) => attempts > 1)
  return {
    probes: retried.flatMap(({ key }) => [`${key}.requests`, `${key}.retries`]),
    describe(run, baseline) {
      const factors = retried.map((edge) => measureAmplification(edge, run, baseline))
      const factor = Math.max(...factors)
      if (factor < MIN_AMPLIFICATION) return undefined
      const name = callName(plan, retried[factors.indexOf(factor)]!)
      return `With retries, the attempts ${name} rose to ${formatNumber(Math.round(factor * 10) / 10)}× their usual rate.`
    },
  }
}

function edgeEffects(plan: Plan, edge: EdgePlan): readonly SideEffect[] {
  const name = callName(plan, edge)
  const hits = `${edge.key}.cacheHits`
  const misses = `${edge.key}.cacheMisses`
  const noTimeout: SideEffect = {
    probes: ['failed', 'late', 'overdue'],
    describe: (run, baseline, fault) =>
      fault === `${edge.key}.cut` && countUnserved(run) > countUnserved(baseline)
        ? `The call has no timeout, so requests waited for it${edge.optional ? ' although it is optional' : ''}.`
        : undefined,
  }
  const hitRate = (curves: Curves): number => {
    const [hit, missed] = [hits, misses].map((probe) => increases(curves(probe)).at(-1)!) as [number, number]
    return hit + missed >= MIN_SAMPLE ? hit / (hit + missed) : NaN
  }
  const coldCache: SideEffect = {
    probes: [hits, misses],
    describe: (run, baseline) =>
      hitRate(run) < hitRate(baseline) / 2
        ? `The cache ${name} did not refill: ` +
          `its hit rate ended at ${formatPercent(hitRate(run))} instead of ${formatPercent(hitRate(baseline))}.`
        : undefined,
  }
  return [...(edge.timeout === Infinity ? [noTimeout] : []), ...(edge.cache ? [coldCache] : [])]
}

/** Derives from the settings how long the system needs to react to a fault, and which reactions to watch for. */
export function describeFaultResponse(plan: Plan): FaultResponse {
  const { edges, services } = plan
  const reactions = [...services.flatMap(serviceReactions), ...edges.flatMap((edge) => edgeReactions(plan, edge))]
  const [reactionTime, slowest] = reactions.reduce((longest, next) => (next[0] > longest[0] ? next : longest))
  return {
    reactionTime,
    slowest,
    queues: services.map(({ name }) => `${name}.queue`),
    sideEffects: [
      ...services.flatMap(serviceEffects),
      ...edges.flatMap((edge) => edgeEffects(plan, edge)),
      retryEffect(plan),
    ],
  }
}
