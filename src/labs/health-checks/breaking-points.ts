import { formatCount, formatDuration, type Millis } from '../../base/units.ts'
import {
  atPhase,
  faultLasting,
  type LabBreakingPoints,
  roundDown,
  type TestRun,
  workersFor,
} from '../../contract/breaking-point.ts'
import type { Limit, WhatIf } from '../../contract/limit.ts'
import { CONCURRENCY_LIMIT } from './import-world.ts'
import { SERVICE_COUNT } from './model/topology.ts'
import type { HealthParams } from './params/index.ts'

const SECOND = 1000
const MINUTE = 60_000
/** How long each simulation runs healthy, at least, before its fault begins. */
const LEAD: Millis = 2000
/** How many kills of a starting pod count as an endless restart loop. By then, no lucky probe timing will save it. */
const KILLS_OF_A_LOOP = 3

const hasLiveness = ({ liveReads }: HealthParams): boolean => liveReads !== 'none'

/** Whether a probe needs no response from the process. The kernel accepts a connection even for a stalled one. */
const isShallow = (values: HealthParams, probe: 'liveness' | 'readiness'): boolean =>
  [probe, 'both'].includes(values.shallowProbes) &&
  (probe === 'liveness' ? values.liveReads : values.readyReads) === 'own'

const SHALLOW_PASSES = 'A check of a port (tcpSocket), a file or a process ID usually passes while the process stalls.'

const hasShallowProbe = (values: HealthParams): boolean =>
  isShallow(values, 'liveness') || isShallow(values, 'readiness')

/** The longest time from a pod's start, or from a fault, until its probes have failed often enough to kill it. */
const timeToKill = (values: HealthParams): Millis =>
  (values.startupProbe
    ? values.startupDelay + values.startupFall * Math.max(values.startupPeriod, values.startupTimeout)
    : 0) + (hasLiveness(values) ? values.liveDelay + timeToFailLiveness(values) : 0)

const timeToFailLiveness = ({ liveFall, livePeriod, liveTimeout }: HealthParams): Millis =>
  (liveFall + 1) * Math.max(livePeriod, liveTimeout)

const routingPeriod = (values: HealthParams): Millis =>
  values.rotationBy === 'active' ? values.lbInterval : values.readyPeriod

/** The longest time from a dependency's failure until a pod has left the rotation. */
const timeToRemove = (values: HealthParams): Millis =>
  timeToFailCheck(values) +
  (values.rotationBy === 'active'
    ? (values.lbFall + 1) * (values.lbInterval + values.lbTimeout)
    : (values.readyFall + 1) * Math.max(values.readyPeriod, values.readyTimeout))

const timeToFailCheck = ({ checkFall, checkMode, dbInterval }: HealthParams): Millis =>
  checkMode === 'background' ? (checkFall + 1) * dbInterval : 0

/**
 * Returns settings for at most 2 pods and 4 requests/s. Probes restart each pod independently, so a simulation of
 * restarts needs no more.
 */
const withFewPods = ({ arrivalRate, replicas }: HealthParams): Partial<HealthParams> => ({
  replicas: Math.min(replicas, 2),
  arrivalRate: Math.min(arrivalRate, 4),
})

/** The most requests per second for one service in a test of an outage, unless outlier detection counts them. */
const MAX_OUTAGE_RATE = 10
/**
 * The most requests per second for one service if outlier detection counts them. Three services at this rate leave room
 * in the model's database, which serves 1,000 a second.
 */
const MAX_COUNTED_RATE = 250

/**
 * Whether the request rate can decide if outlier detection leaves a service without pods. By itself, an ejection limit
 * below 100% always spares one.
 */
const countsRequests = (values: HealthParams): boolean =>
  values.outliers && (values.outlierShare >= 1 || values.outlierOne || shortestTimeout(values) < Infinity)

/**
 * Gives each service the whole request rate, which the model would divide among them: a configuration and its load are
 * about one service. A high rate is scaled down with the concurrency limit, so that a long outage fits the budget.
 */
function withLoadPerService(values: HealthParams): Partial<HealthParams> {
  const { arrivalRate, capacity } = values
  const limit = countsRequests(values) ? MAX_COUNTED_RATE : MAX_OUTAGE_RATE
  if (arrivalRate <= limit) return { arrivalRate: SERVICE_COUNT * arrivalRate }
  return { arrivalRate: SERVICE_COUNT * limit, capacity: Math.ceil((capacity * limit) / arrivalRate) }
}

/**
 * The startup time from which a probe kills the pod. The kubelet's timer can fire at any moment of the period after the
 * initial delay, so the first probe is up to one period late.
 */
export function calculateSlowStart(values: HealthParams): Limit<HealthParams> {
  const decidedBy = values.startupProbe
    ? (['startupDelay', 'startupFall', 'startupPeriod'] as const)
    : (['liveDelay', 'liveFall', 'livePeriod'] as const)
  const [delay = 0, failures = 0, period = 0] = decidedBy.map((key) => values[key])
  const probes = failures > 1 ? `${failures} failures ${formatDuration(period)} apart` : 'one failure'
  const start = delay > 0 ? `a delay of ${formatDuration(delay)}` : 'no delay'
  return {
    text: `${values.startupProbe ? 'startupProbe' : 'livenessProbe'}: ${start}, then ${probes}.`,
    decidedBy,
    safe: delay + (failures - 1) * period,
    fatal: delay + failures * period,
  }
}

const canKillStart = (values: HealthParams): boolean => values.startupProbe || hasLiveness(values)

/** The shortest stall in which a probe can fail `fall` times: the first probe is sent just as it begins. */
const shortestFailingStall = (period: Millis, timeout: Millis, fall: number): Millis =>
  (fall - 1) * Math.max(period, timeout) + timeout

function calculateStall({ liveFall, livePeriod, liveTimeout }: HealthParams): Limit<HealthParams> {
  const safe = shortestFailingStall(livePeriod, liveTimeout, liveFall)
  return {
    text:
      `livenessProbe: ${formatCount(liveFall, 'timeouts')} of ${formatDuration(liveTimeout)}, ` +
      `with a probe every ${formatDuration(livePeriod)}.`,
    decidedBy: ['liveFall', 'livePeriod', 'liveTimeout'],
    safe,
    fatal: safe + livePeriod,
  }
}

/**
 * Returns a caveat if the readiness probe can take a pod out of rotation in a stall no longer than the safe one,
 * `held`.
 */
function describeStalledReadiness(values: HealthParams, held = Infinity): string | false {
  if (values.rotationBy !== 'readiness' || routingTimeout(values) === Infinity) return false
  const stall = shortestFailingStall(values.readyPeriod, values.readyTimeout, values.readyFall)
  return stall <= held && `Readiness can take the pod out of rotation after a stall of ${formatDuration(stall)}.`
}

/** Envoy's HTTP check skips `unhealthy_threshold` for a status that is not retriable, such as a 503. */
const failsAtOnce = ({ lbRules, rotationBy }: HealthParams): boolean => rotationBy === 'active' && lbRules === 'envoy'

/** The timeout of the probe or active check that takes a pod out of rotation. Infinity if there is none. */
function routingTimeout(values: HealthParams): Millis {
  if (values.rotationBy === 'active') return values.lbTimeout
  return values.readyReads === 'none' || isShallow(values, 'readiness') ? Infinity : values.readyTimeout
}

const livenessTimeout = (values: HealthParams): Millis =>
  hasLiveness(values) && !isShallow(values, 'liveness') ? values.liveTimeout : Infinity

const shortestTimeout = (values: HealthParams): Millis => Math.min(routingTimeout(values), livenessTimeout(values))

/**
 * Returns settings under which each probe, and no request, waits for the database. That is how the model makes a health
 * endpoint slow.
 */
const withWaitingProbes = (values: HealthParams): Partial<HealthParams> => ({
  ...(routingTimeout(values) < Infinity && { readyReads: 'critical' }),
  ...(livenessTimeout(values) < Infinity && { liveReads: 'critical' }),
  checkMode: 'parallel',
  dbCritical: true,
  dbTimeout: 10 * shortestTimeout(values),
  cacheHits: 1,
})

function calculateSlowResponse(values: HealthParams): Limit<HealthParams> {
  const limit = shortestTimeout(values)
  const routing = values.rotationBy === 'active' ? (['lbTimeout', 'The active check'] as const) : undefined
  const [key, name] =
    limit === livenessTimeout(values)
      ? (['liveTimeout', 'livenessProbe'] as const)
      : (routing ?? (['readyTimeout', 'readinessProbe'] as const))
  return { text: `${name} has a timeout of ${formatDuration(limit)}.`, decidedBy: [key], safe: limit, fatal: limit }
}

/** Returns what the probe with the shortest timeout does to a slow pod. At equal timeouts, a restart is the worse. */
function slowPodFailure(values: HealthParams): Pick<TestRun, 'failure' | 'failureText'> {
  if (livenessTimeout(values) <= routingTimeout(values))
    return { failure: [{ part: 'flow.kills' }], failureText: 'probes time out, and liveness restarts the pod' }
  const checks = values.rotationBy === 'active' ? 'active checks' : 'readiness probes'
  return {
    failure: [{ probe: 'removals', atLeast: 1 }],
    failureText: `${checks} time out, and the pod leaves the rotation`,
  }
}

/** Without outlier detection, only a check of the database removes a pod. No manifest says whether it has one. */
const describeRemoval = ({ outliers }: HealthParams): string =>
  outliers
    ? 'every pod of a service leaves the rotation'
    : 'a database check takes all of a service’s pods out of rotation'

/** Returns a caveat if the maximum ejection percentage lets Envoy eject no pod at all (`DetectorImpl::ejectHost`). */
function describeEjectionLimit({ outlierOne, outlierShare, replicas }: HealthParams): string {
  const percent = Math.round(100 * outlierShare)
  return outlierOne || percent * replicas >= 100
    ? ''
    : `A max ejection percentage of ${percent}% lets Envoy eject none of ${formatCount(replicas, 'pods')}, ` +
        'so a failing one keeps its traffic. '
}

const checksDatabase = (scope: HealthParams['liveReads'], isCritical: boolean): boolean =>
  isCritical && (scope === 'critical' || scope === 'all')

const restartsInOutage = ({ dbCritical, liveReads }: HealthParams): boolean => checksDatabase(liveReads, dbCritical)

/**
 * Whether panic mode cannot save a service. Outlier detection beside a readiness probe stands for a mesh, in which an
 * unready pod is no endpoint of the proxy, while the model would still route to it.
 */
const bypassesPanic = ({ dbCritical, outliers, readyReads, rotationBy }: HealthParams): boolean =>
  outliers && rotationBy === 'readiness' && checksDatabase(readyReads, dbCritical)

/** Says why no outage empties a service, if only a proxy with a panic threshold checks its pods. */
function describePanic(values: HealthParams): string | undefined {
  const { panicThreshold, readyReads, rotationBy } = values
  const isOnlyProxy = !hasLiveness(values) && (rotationBy === 'active' || readyReads === 'none')
  if (!isOnlyProxy || panicThreshold === 0) return undefined
  return (
    `With under ${Math.round(100 * panicThreshold)}% of the pods healthy, panic mode sends requests to all of them, ` +
    'unless Envoy has fail_traffic_on_panic. A Kubernetes readiness probe can still remove every pod.'
  )
}

/**
 * The longest outage in which no probe of the database can fail often enough. The kubelet times a probe from its pod's
 * start, so pods that started together fail together, which the test runs' independent timers rarely do.
 */
function safeOutage(values: HealthParams): Millis {
  const { dbCritical, liveFall, livePeriod, panicThreshold, readyFall, readyPeriod, readyReads, rotationBy } = values
  const isRemoved =
    bypassesPanic(values) ||
    (rotationBy === 'readiness' && panicThreshold === 0 && checksDatabase(readyReads, dbCritical))
  const limit = Math.min(
    isRemoved ? (readyFall - 1) * readyPeriod : Infinity,
    restartsInOutage(values) ? (liveFall - 1) * livePeriod : Infinity,
  )
  return limit + (values.checkMode === 'background' ? (values.checkFall - 1) * values.dbInterval : 0)
}

/**
 * Returns alternative settings under which a database outage could do harm. They are worth testing, because a
 * configuration file shows neither what a probe's endpoint checks nor which version of Envoy reads it.
 */
function whatIfOutageHarms(values: HealthParams): WhatIf<HealthParams> | undefined {
  const { liveReads, outliers, outlierShare, readyReads } = values
  if (outliers && outlierShare < 1) {
    const text = `${describeEjectionLimit(values)}If Envoy exceeds its max ejection percentage, as it could before 1.28`
    return { text, set: { outlierShare: 1 } }
  }
  if (readyReads === 'own' && !isShallow(values, 'readiness'))
    return { text: 'If readiness checks the database', set: { readyReads: 'critical' } }
  return liveReads === 'own' && !isShallow(values, 'liveness')
    ? { text: 'If liveness checks the database', set: { liveReads: 'critical' } }
    : undefined
}

export const breakingPoints: LabBreakingPoints<HealthParams> = {
  calm: { hungShare: 0, db: 'up', api: 'up', cache: 'up', queue: 'up', probeLoss: 0, checkErrors: 0 },
  assume: (values) => ({
    // A proxy's configuration does not say what its health check endpoint tests, so assume the critical dependencies.
    ...(values.rotationBy === 'active' && { readyReads: 'critical' }),
    arrivalRate: 4,
    replicas: values.replicas,
    startTime: canKillStart(values) ? Math.min(3000, roundDown(calculateSlowStart(values).safe / 2)) : 3000,
  }),
  // Use twice the usual headroom, because a pod at its concurrency limit rejects requests instead of queueing them.
  sizeForLoad: ({ arrivalRate, replicas, serviceTime }) => ({
    capacity: Math.max(CONCURRENCY_LIMIT, 2 * workersFor(arrivalRate / replicas, serviceTime)),
  }),
  unstated: ['capacity', 'liveReads', 'dbCritical', 'checkRise'],
  points: [
    {
      key: 'slowStart',
      question: 'How slow may a start be?',
      quantityPhrase: 'A start of',
      quantity: { kind: 'setting', key: 'startTime' },
      typical: MINUTE,
      settings: ['liveDelay', 'livePeriod', 'liveFall', 'startupDelay', 'startupPeriod', 'startupFall'],
      circumstances: ['starting'],
      whyNot: (values) =>
        canKillStart(values) ? undefined : 'These settings have no liveness or startup probe to kill a starting pod.',
      formula: { appliesTo: ({ starting }) => starting === 'silent', calculate: calculateSlowStart },
      range: (values) => [SECOND / 10, Math.max(10 * MINUTE, 2 * timeToKill(values))],
      caveats: (values) => [
        values.starting === 'silent' && 'This applies if the process does not listen while it starts.',
        (values.startupProbe ? values.startupDelay : values.liveDelay) > 0 &&
          'The kubelet can end the delay up to 1 s early.',
        values.startupProbe &&
          hasLiveness(values) &&
          'It assumes that the startup probe passes no earlier than the liveness probe would.',
      ],
      testRun(values, startTime, phase) {
        const at = atPhase(LEAD, values.startupProbe ? values.startupPeriod : values.livePeriod, phase)
        const life = Math.min(startTime + timeToFailLiveness(values), timeToKill(values)) + values.grace
        const backoff = Math.min(values.backOffLongest, (1 << KILLS_OF_A_LOOP) * values.backOffFirst)
        return {
          set: withFewPods(values),
          acts: [{ at, do: 'kill', with: { replica: 0 } }],
          until: at + KILLS_OF_A_LOOP * (life + backoff),
          harm: [{ probe: 'falseRestarts', atLeast: 1 }],
          failure: [{ probe: 'falseRestarts', atLeast: KILLS_OF_A_LOOP }],
          failureText: 'the pod restarts forever',
        }
      },
    },
    {
      key: 'slowResponse',
      question: 'How slowly may a pod respond to probes?',
      quantityPhrase: 'In a running pod, a response time of',
      quantity: { kind: 'setting', key: 'slowLatency' },
      isOnlyInTestRuns: true,
      typical: 2 * SECOND,
      settings: ['liveTimeout', 'readyTimeout', 'lbTimeout'],
      formula: { calculate: calculateSlowResponse },
      whyNot(values) {
        if (shortestTimeout(values) < Infinity) return undefined
        return hasShallowProbe(values)
          ? `No probe waits for a response. ${SHALLOW_PASSES}`
          : 'These settings have no liveness or readiness probe to time out.'
      },
      caveats: ({ startupProbe, startupTimeout }, held = 0) => [
        startupProbe &&
          startupTimeout < held &&
          `A starting pod must respond within the startup probe’s timeout of ${formatDuration(startupTimeout)}.`,
      ],
      range: (values) => [shortestTimeout(values) / 10, 3 * shortestTimeout(values)],
      testRun(values, _, phase) {
        const at = atPhase(LEAD, hasLiveness(values) ? values.livePeriod : routingPeriod(values), phase)
        const until = at + Math.max(timeToRemove(values), hasLiveness(values) ? timeToFailLiveness(values) : 0)
        return {
          set: { ...withFewPods(values), ...withWaitingProbes(values) },
          acts: [{ at, set: { db: 'slow' } }],
          until,
          // When the first pod fails its probes, the others still serve every request.
          shownFrom: until,
          ...slowPodFailure(values),
        }
      },
    },
    {
      key: 'stall',
      question: 'How long may a busy pod stall?',
      quantityPhrase: 'A stall of',
      quantity: { kind: 'length', act: 'hungShare' },
      typical: 15 * SECOND,
      settings: ['livePeriod', 'liveFall', 'liveTimeout'],
      whyNot(values) {
        if (livenessTimeout(values) < Infinity) return undefined
        const reason = hasLiveness(values)
          ? `Liveness does not restart a stalled pod. ${SHALLOW_PASSES}`
          : 'These settings have no liveness probe to restart a pod.'
        return `${reason} ${describeStalledReadiness(values) || ''}`.trim()
      },
      formula: { calculate: calculateStall },
      caveats: (values, held) => [describeStalledReadiness(values, held)],
      range: (values) => [SECOND / 10, 3 * timeToFailLiveness(values)],
      testRun(values, length, phase) {
        const at = atPhase(LEAD, values.livePeriod, phase)
        return {
          set: withFewPods(values),
          acts: [
            { at, set: { hungShare: 0.05 } },
            { at: at + length, do: 'heal' },
          ],
          until: at + length + values.livePeriod + values.liveTimeout,
          failure: [{ part: 'flow.kills' }],
          failureText: 'liveness restarts a pod that would have recovered',
        }
      },
    },
    {
      key: 'outage',
      assumesDependency: true,
      question: 'How long may a database outage last?',
      quantityPhrase: 'Apart from failed requests, an outage of',
      quantity: { kind: 'length', act: 'dbDown' },
      typical: 10 * SECOND,
      isByChance: true,
      settings: [
        'livePeriod',
        'liveFall',
        'readyPeriod',
        'readyFall',
        'lbInterval',
        'lbFall',
        'dbInterval',
        'checkFall',
        'outlierErrors',
        'outlierShare',
      ],
      circumstances: ['arrivalRate', 'readyReads', 'liveReads', 'replicas', 'checkMode', 'dbInterval', 'checkFall'],
      needs: ({ outliers }) => ['readyReads', 'liveReads', outliers && 'arrivalRate', outliers && 'replicas'],
      whatIf: whatIfOutageHarms,
      // At a higher rate than the test runs', outlier detection ejects sooner.
      maxHeld: (values) => (countsRequests(values) && values.arrivalRate > MAX_COUNTED_RATE ? 0 : safeOutage(values)),
      caveats: (values) => [
        values.outliers && 'Each service gets that request rate, through one proxy.',
        failsAtOnce(values) && 'One 503 fails Envoy’s check, as it does without retriable_statuses.',
      ],
      whyNot(values) {
        if (shortestTimeout(values) < Infinity || values.outliers) return describePanic(values)
        return hasShallowProbe(values)
          ? 'The probes check only a port (tcpSocket), a file or a process ID, so no probe queries the database.'
          : 'These settings have no probe to restart a pod or to take it out of the rotation.'
      },
      range: (values) => [SECOND / 10, Math.max(10 * MINUTE, 2 * timeToRemove(values), 2 * timeToFailLiveness(values))],
      testRun(values, length, phase) {
        const restarts = restartsInOutage(values)
        const at = atPhase(LEAD, restarts ? values.livePeriod : routingPeriod(values), phase)
        const timeToRestart = restarts ? timeToFailCheck(values) + timeToFailLiveness(values) : 0
        const noPodLeft = ['auth', 'orders', 'search'].map((probe) => ({ probe, atMost: 0 }))
        return {
          set: {
            ...withLoadPerService(values),
            // A request that the cache serves would end the consecutive errors that outlier detection counts.
            ...(values.outliers && { cacheHits: 0 }),
            ...(bypassesPanic(values) && { panicThreshold: 0 }),
            ...(failsAtOnce(values) && { lbFall: 1 }),
          },
          acts: faultLasting(length, at, 'dbDown', 'heal'),
          until: at + length + Math.max(timeToRemove(values), timeToRestart),
          ...(restarts
            ? {
                failure: [{ probe: 'falseRestarts', atLeast: 1 }],
                harm: noPodLeft,
                failureText: 'healthy pods are restarted',
              }
            : { failure: noPodLeft, failureText: describeRemoval(values) }),
        }
      },
    },
  ],
}
