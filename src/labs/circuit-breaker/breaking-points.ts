import { formatCount, formatDuration, formatSetting, type Millis } from '../../base/units.ts'
import { formatList } from '../../base/word-list.ts'
import {
  arrivalsForErrors,
  atPhase,
  type BreakingPoint,
  describeErrorOrder,
  faultLasting,
  type LabBreakingPoints,
  periodWith,
  roundDown,
  roundUp,
  type TestRun,
  workersFor,
} from '../../contract/breaking-point.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { Finding, Limit } from '../../contract/limit.ts'
import { defaults } from '../../contract/param.ts'
import { createBreakerConfig, HYSTRIX_SNAPSHOT_INTERVAL } from '../../engines/circuit-breaker/configuration.ts'
import {
  type BreakerConfig,
  failureThreshold,
  isFailureThresholdReached,
  minCallsToTrip,
} from '../../engines/circuit-breaker/policy.ts'
import { breakerConfigOf, fewestHostsToEject, isEjectionBlocked } from './model/config.ts'
import { type BreakerParams, params } from './params/index.ts'

const MINUTE = 60_000

const tripSettings = ['minimumCalls', 'failuresToOpen', 'failureRateToOpen', 'windowCalls', 'windowTime'] as const

/** Returns the breaker's rules for opening. It reads no other setting, so that none can withhold a formula's result. */
function tripRulesOf(values: BreakerParams): BreakerConfig {
  const keys = [...tripSettings, 'windowBuckets', 'trip', 'window', 'slow'] as const
  const rules = { ...defaults(params), ...Object.fromEntries(keys.map((key) => [key, values[key]])) }
  return createBreakerConfig(values.profile, rules, rules)
}

function windowTimeOf(values: BreakerParams): Millis {
  const { usesWindow, window, windowTime } = tripRulesOf(values)
  return usesWindow && window === 'time' ? windowTime : 0
}

/**
 * The length of one bucket of a time-based window, from which results expire a bucket at a time. 0 for other windows.
 */
const bucketTimeOf = (values: BreakerParams): Millis => windowTimeOf(values) / tripRulesOf(values).windowBuckets

/**
 * How long a simulation waits for the breaker to open: twice the sum of its time window and the call timeout, rounded
 * up, and no less than `least`.
 */
function periodOf(values: BreakerParams, least: Millis): Millis {
  const needed = 2 * (windowTimeOf(values) + values.callTimeout)
  const unit = needed > MINUTE ? MINUTE : 5000
  return Math.max(least, Math.ceil(needed / unit) * unit)
}

/** The end of the breaker's warm-up, before which failures cannot open it. */
const warmUpOf = (values: BreakerParams): Millis =>
  isEjectionBlocked(values) ? 0 : (breakerConfigOf(values).opensFrom ?? 0)

function whyNoEjection(values: BreakerParams): string | undefined {
  const hosts = fewestHostsToEject(values)
  if (hosts === 1 || !isEjectionBlocked(values)) return undefined
  return hosts === Infinity
    ? 'Envoy ejects no host, because the maximum ejection percentage is 0.'
    : `Envoy ejects no host among fewer than ${hosts}, because of the maximum ejection percentage. If you have that ` +
        'many, set “Hosts in the cluster”.'
}

/** The response time above which a call counts as failed or slow. Infinity if there is no such limit. */
const slowLimitOf = (values: BreakerParams): Millis =>
  Math.min(values.callTimeout || Infinity, tripRulesOf(values).slow ? values.slowAfter : Infinity)

/** The longest response time that is worth testing. */
const slowestCallOf = (values: BreakerParams): Millis => 2 * (values.callTimeout || slowLimitOf(values))

/** The `fault` argument with which the action `call` ends in a connection error. */
const CONNECTION_ERROR = 1

/**
 * Returns a test run in which the first call fails, if that is enough to open the breaker. This can happen at any error
 * rate, so a rate must not pass only because no seed happened to fail the first call.
 */
function failFirstCall(values: BreakerParams): Pick<TestRun, 'acts' | 'failureText'> | undefined {
  const config = breakerConfigOf(values)
  if (designOf(values) !== '' || warmUpOf(values) > 0 || !isFailureThresholdReached(config, 1, 1)) return undefined
  return {
    acts: [{ at: 0, do: 'call', with: { fault: CONNECTION_ERROR } }],
    failureText:
      config.trip === 'rate'
        ? 'a failed first call opens the breaker, which waits for no minimum of calls'
        : 'one failed call opens the breaker',
  }
}

/**
 * Returns an outage that begins at `at`, and the name of its failures if the breaker does not count them. Such an
 * outage is chosen where there is one, because no amount of traffic opens the breaker in it.
 */
function worstOutage(
  values: BreakerParams,
  at: Millis,
): Pick<TestRun<BreakerParams>, 'acts' | 'set'> & { uncounted?: string } {
  const acts = [{ at, do: 'kill' }]
  // Make calls fast. Slow ones could open the breaker before the outage, or all fail at its start and so fill the
  // window just once.
  const set = { serviceTime: 1 }
  if (!values.countsTimeouts) return { acts, set: { ...set, downKind: 'silent' }, uncounted: 'timeouts' }
  if (!values.countsConnectionErrors)
    return { acts, set: { ...set, downKind: 'refusing' }, uncounted: 'connection errors' }
  if (!values.countsServerErrors) return { acts: [{ at, set: { serverErrors: 1 } }], set, uncounted: '5xx responses' }
  return { acts, set }
}

/** Whether the minimum of calls is as high as a count-based window allows, so that a higher one has no effect. */
function isMinimumCapped(values: BreakerParams): boolean {
  const { minimumCalls, trip, window, windowCalls } = breakerConfigOf(values)
  return designOf(values) === '' && trip === 'rate' && window === 'calls' && minimumCalls >= windowCalls
}

/** The most calls that the breaker can need before it opens, if they all fail. */
const callsToOpen = ({ failuresToOpen, minimumCalls }: BreakerParams): number =>
  Math.max(failuresToOpen + 1, minimumCalls)

/**
 * Returns the number of successful calls with which the fewest failures open the breaker: successes and failures then
 * add up to exactly its minimum of calls. The successes come first, because some libraries evaluate only after a
 * failure.
 */
function successesToOpen(values: BreakerParams): number {
  const config = breakerConfigOf(values)
  const minimum = minCallsToTrip(config)
  return designOf(values) === '' ? Math.max(0, minimum - failureThreshold(config, minimum)) : 0
}

/** The fewest calls that open the breaker if they all fail. */
function fewestCallsToOpen(values: BreakerParams): number {
  const config = tripRulesOf(values)
  const minimum = minCallsToTrip(config)
  return Math.max(minimum, failureThreshold(config, minimum))
}

/**
 * Returns the clause on how many successful calls the window must hold for a burst to open the breaker, if that
 * matters.
 */
function describeWindow(values: BreakerParams): string {
  const successes = successesToOpen(values)
  if (successes > 0) return ` if its window also has ${formatCount(successes, 'successful calls')}`
  const usesRate = designOf(values) === '' && breakerConfigOf(values).trip === 'rate'
  return usesRate ? ' if its window has no successful call' : ''
}

function describeOpening(values: BreakerParams): string {
  const window = describeWindow(values)
  const opens = warmUpOf(values) > 0 ? 'the breaker opens after its warm-up' : 'the breaker opens'
  return `${opens}${window}${isMinimumCapped(values) ? ' (its minimum of calls is the whole window)' : ''}`
}

/** The time in which the successful calls arrive. It is short, so that they stay in a time-based window. */
const SUCCESS_TIME: Millis = 200

/** The highest arrival rate that is searched: four times what fills the window with the minimum of calls. */
const ampleTrafficOf = (values: BreakerParams): number =>
  Math.max(20, (4000 * values.minimumCalls) / (windowTimeOf(values) || MINUTE))

/**
 * The most calls in flight in a test of slow calls. With more, the simulation would run out of room and fail calls that
 * a real backend would serve.
 */
const MAX_SLOW_CALLS = 10_000

/** The response time at which the calls in flight reach the concurrency limit. */
const saturationTimeOf = ({ arrivalRate, concurrencyLimit }: BreakerParams): Millis =>
  (1000 * (concurrencyLimit || Infinity)) / arrivalRate

/** Returns the caveat for a concurrency limit, which the lab does not simulate. */
const describeConcurrency = ({ concurrencyLimit }: BreakerParams): string | false =>
  concurrencyLimit > 0 &&
  `With ${formatCount(concurrencyLimit, 'calls')} in flight, the concurrency limit rejects calls, which can open it sooner.`

/** Whether the breaker stands for Envoy's outlier detection, which restores a host without a probe. */
const isOutlierDetection = ({ probes, profile, recovery }: BreakerParams): boolean =>
  profile === 'setpoint' && probes === 0 && recovery === 'timer'

/**
 * Returns the caveat for a result about outlier detection: it covers one proxy and one host, in a large enough cluster.
 */
function describeHosts(values: BreakerParams): string | false {
  const hosts = fewestHostsToEject(values)
  const fewest = hosts > 1 ? `, among at least ${hosts} hosts. With fewer, Envoy ejects none` : ''
  return isOutlierDetection(values) && `It is for the calls from one proxy to one host${fewest}.`
}

/**
 * Returns the caveat about outlier detection for a result that is worse at low traffic. It adds that a service's load
 * is divided among its hosts and calling proxies.
 */
function describeHostRate(values: BreakerParams): string | false {
  const hosts = describeHosts(values)
  return hosts && `${hosts} For that rate, divide a service’s load by its hosts and by its calling proxies.`
}

/** An import assumes a cluster of up to this many hosts, if the maximum ejection percentage needs them. */
const MAX_ASSUMED_HOSTS = 4

/** Returns the caveat that a value holds only for the spacing of calls that was tested. */
const describeSpacing = ({ arrivals }: BreakerParams, held: number | undefined): string | false =>
  held !== undefined &&
  (arrivals === 'even'
    ? 'It assumes evenly spaced calls. Random arrivals can need more.'
    : 'Calls arrive at random, so a value that passed every test run can still fail by chance.')

/** Returns the caveat that no retry policy was simulated, although a file can have one beside its breaker. */
const describeRetries = (values: BreakerParams): string | false =>
  values.retryShare === 0 &&
  !isOutlierDetection(values) &&
  'It assumes no retries. A retry policy around the breaker adds calls, so it opens sooner and with less traffic. ' +
    'One inside it delays each failure.'

const opening = { probe: 'opens', atLeast: 1 } as const
const needlessOpening = { failure: [opening], failureText: 'the breaker opens' }

/** The number of calls in a time-based window above which more traffic no longer opens the breaker sooner. */
const AMPLE_CALLS = 200

/** Returns the arrival rate and the time with which a test fills the breaker's window with successful calls. */
function fillWindow(values: BreakerParams): { readonly arrivalRate: number; readonly time: Millis } {
  const { usesWindow, window, windowCalls } = breakerConfigOf(values)
  const windowTime = windowTimeOf(values)
  const ample =
    windowTime > 0 ? roundUp((1000 * Math.max(AMPLE_CALLS, 4 * values.minimumCalls)) / windowTime) : Infinity
  const arrivalRate = Math.max(0.001, Math.min(values.arrivalRate, ample))
  const calls = usesWindow && window === 'calls' ? windowCalls : 1
  return { arrivalRate, time: Math.ceil(windowTime + (1000 * calls) / arrivalRate) }
}

/** The time between two arrivals in a test that starts with a full window. */
const arrivalGapOf = (values: BreakerParams): Millis => (1000 * values.simultaneous) / fillWindow(values).arrivalRate

/** The time in which the load fills the breaker's window with results, and successes have begun to return. */
function fillTimeOf(values: BreakerParams): Millis {
  const { usesWindow, window, windowCalls } = breakerConfigOf(values)
  const calls = usesWindow && window === 'calls' ? windowCalls : 0
  // Only successful calls fill it, so it takes twice as many if half of them fail.
  const counting = values.arrivalRate > 0 ? (2000 * calls) / values.arrivalRate : 0
  return Math.ceil(windowTimeOf(values) + counting + 2 * values.serviceTime)
}

/**
 * Plans a test of random errors in a running service. The errors are connection errors, which the breaker counts only
 * once its window is full: they return at once, so they would otherwise be all that an empty window holds.
 */
function planScatteredErrors(values: BreakerParams, errorRate: number): TestRun<BreakerParams> {
  const firstCall = failFirstCall(values)
  const start = firstCall ? 0 : fillTimeOf(values)
  const period = periodOf(values, Math.max(periodWith(3000, values.arrivalRate), roundUp(start)))
  const backend = errorRate < 1 ? ' on a working backend' : ''
  const counted = { countsConnectionErrors: true }
  return {
    set: { countsConnectionErrors: start === 0, arrivals: arrivalsForErrors(values) },
    acts: [{ at: start, set: counted }],
    until: start + period,
    failure: [opening],
    control: { ...needlessOpening, set: counted },
    failureText: `the breaker opens${backend} within ${formatDuration(period)}`,
    ...firstCall,
  }
}

/** How long the outage lasts in a test of low traffic. */
const longOutageOf = (values: BreakerParams): Millis => periodOf(values, 5 * MINUTE)

const KINDS_OF_FAILURE = [
  ['countsTimeouts', 'timeouts'],
  ['countsConnectionErrors', 'connection errors'],
  ['countsServerErrors', '5xx responses'],
] as const

function calculateFailedCalls(values: BreakerParams): Limit<BreakerParams> | Finding<BreakerParams> {
  const config = tripRulesOf(values)
  const minimum = minCallsToTrip(config)
  const calls = Math.max(1, minimum)
  const fatal = Math.max(1, failureThreshold(config, calls))
  const limit = { safe: fatal - 1, fatal, isProblem: fatal === 1 }
  if (config.trip !== 'rate') {
    const text = `It opens at ${formatCount(fatal, 'failures')}${config.trip === 'consecutive' ? ' in a row' : ''}.`
    return { ...limit, text, decidedBy: ['failuresToOpen'] }
  }
  const threshold = `${config.operator === 'above' ? 'over ' : ''}${formatSetting(config.failureRateToOpen, 'share')}`
  if (fatal > calls)
    return {
      text: `No failure rate is ${threshold}, so it never opens.`,
      decidedBy: ['failureRateToOpen'],
      isProblem: true,
    }
  const isCapped = minimum < config.minimumCalls
  return {
    ...limit,
    text: `It opens at a failure rate of ${threshold}, with a minimum of ${formatCount(calls, 'calls')}.`,
    decidedBy: ['failureRateToOpen', isCapped ? 'windowCalls' : 'minimumCalls'],
  }
}

/** The lowest rate of evenly spaced calls that puts the minimum of calls into a time-based window. */
export const trafficToFill = (values: BreakerParams): number =>
  (1000 * fewestCallsToOpen(values)) / windowTimeOf(values)

/** The part of a time-based window that is sure to count a failure, if calls are counted when they begin. */
const countedTimeOf = (values: BreakerParams): Millis =>
  windowTimeOf(values) - bucketTimeOf(values) - (tripRulesOf(values).bucketOf === 'admission' ? values.callTimeout : 0)

function calculateLowTraffic(values: BreakerParams): Limit<BreakerParams> | Finding<BreakerParams> {
  const ignored = KINDS_OF_FAILURE.filter(([key]) => !values[key])
  const kinds = formatList(ignored.map(([, name]) => name))
  if (ignored.length > 0)
    return {
      text: `It does not count ${kinds}, so it stays closed in such an outage at any traffic.`,
      decidedBy: ignored.map(([key]) => key),
      isProblem: true,
      failsAlways: true,
    }
  const config = tripRulesOf(values)
  const calls = fewestCallsToOpen(values)
  const decidedBy = [config.trip === 'rate' ? 'minimumCalls' : 'failuresToOpen'] as const
  if (calls <= 1) return { text: 'One failed call can open it, so any traffic is enough.', decidedBy }
  const window = windowTimeOf(values)
  if (window > 0) {
    const countsResults = config.rateOver === 'results' && config.bucketOf === 'result'
    return {
      text: `It needs ${formatCount(calls, 'calls')} within its window of ${formatDuration(window)}.`,
      decidedBy: [...decidedBy, 'windowTime'],
      safe: countsResults ? trafficToFill(values) : (1000 * calls) / countedTimeOf(values),
      fatal: (1000 * (calls - 1)) / window,
    }
  }
  const most = Math.max(calls, config.trip === 'rate' ? failureThreshold(config, config.windowCalls) : 0)
  const outage = longOutageOf(values)
  const full = most > calls ? `, or ${most} if its window is full of successful ones` : ''
  return {
    text: `It needs ${formatCount(calls, 'failed calls')}${full}, however slowly they arrive.`,
    decidedBy: most > calls ? [...decidedBy, 'windowCalls', 'failureRateToOpen'] : decidedBy,
    safe: (1000 * most) / (outage - values.callTimeout),
    fatal: (1000 * (calls - 1)) / outage,
  }
}

function calculateSlowCalls(values: BreakerParams): Limit<BreakerParams> | Finding<BreakerParams> {
  const limit = slowLimitOf(values)
  const time = formatDuration(limit)
  if (limit !== values.callTimeout)
    return { text: `A call counts as slow after ${time}.`, decidedBy: ['slowAfter'], safe: limit, fatal: limit }
  const text = `A call times out after ${time}`
  return values.countsTimeouts
    ? { text: `${text}.`, decidedBy: ['callTimeout'], safe: limit, fatal: limit }
    : { text: `${text}, but the breaker does not count timeouts.`, decidedBy: ['callTimeout', 'countsTimeouts'] }
}

/** Searches for the shortest outage that opens the breaker, starting from a window full of successful calls. */
const openingTimePoint: BreakingPoint<BreakerParams> = {
  key: 'openingTime',
  question: 'How soon does it open in an outage?',
  quantityPhrase: 'An outage',
  passedAs: 'detected',
  quantity: { kind: 'length', act: 'kill' },
  isOnlyInTestRuns: true,
  typical: 5 * MINUTE,
  settings: [...tripSettings, 'callTimeout'],
  circumstances: ['arrivalRate', 'downKind'],
  needs: () => ['arrivalRate'],
  whyNot: (values) =>
    values.arrivalRate > 0 ? whyNoEjection(values) : 'Without calls, the breaker notices no outage.',
  caveats: (values, held) => [
    held !== undefined && 'The calls in flight fail too.',
    describeRetries(values),
    describeSpacing(values, held),
    describeHostRate(values),
  ],
  range(values) {
    const { arrivalRate, time } = fillWindow(values)
    const gap = 1000 / arrivalRate
    return [4 * (time + values.callTimeout + gap * callsToOpen(values)), Math.max(1, gap / 2)]
  },
  // The time to open varies with where the outage starts between two calls and within a window bucket. Hystrix adds its
  // health snapshot interval, which the model omits.
  timingMargin: (values) =>
    arrivalGapOf(values) + bucketTimeOf(values) + (values.profile === 'hystrix' ? HYSTRIX_SNAPSHOT_INTERVAL : 0),
  testRun(values, length, phase) {
    const { arrivalRate, time } = fillWindow(values)
    const cycle = Math.max(1000, arrivalGapOf(values), bucketTimeOf(values))
    const at = atPhase(Math.max(warmUpOf(values), time) + values.serviceTime, cycle, phase)
    return {
      set: { arrivalRate },
      acts: faultLasting(length, at, 'kill', 'heal'),
      // End the run just before the outage ends, so that it shows the breaker while the backend is still down.
      until: at + length - 1,
      success: opening,
      control: { ...needlessOpening, until: at },
      failureText: 'the breaker stays closed until the backend is back',
    }
  },
}

export const breakingPoints: LabBreakingPoints<BreakerParams> = {
  calm: { backend: 'up', connectionErrors: 0, lostAnswers: 0, serverErrors: 0, clientErrors: 0, loadShape: 'steady' },
  assume: (values) => ({
    arrivalRate: 5,
    ...(values.mostEjected < 1 &&
      fewestHostsToEject(values) <= MAX_ASSUMED_HOSTS && { clusterHosts: fewestHostsToEject(values) }),
    // Without a timeout, a call to a silent backend never ends, so no breaker would learn of the outage.
    ...(values.callTimeout === 0 && { downKind: 'refusing' }),
    serviceTime: Math.min(400, roundDown(slowLimitOf(values) / 3)),
  }),
  sizeForLoad: ({ arrivalRate, serviceTime }) => ({
    workers: Math.max(params.workers.default, workersFor(arrivalRate, serviceTime)),
  }),
  unstated: [
    'clusterHosts',
    'simultaneous',
    'countsConnectionErrors',
    'countsTimeouts',
    'countsServerErrors',
    'arrivals',
    'serviceTime',
    'serviceDistribution',
    'serviceVariation',
  ],
  points: [
    {
      key: 'failedCalls',
      question: 'How many failed calls open the breaker?',
      quantityPhrase: 'A burst of',
      passedAs: 'tolerated',
      noun: 'failed calls',
      quantity: { kind: 'argument', act: 'burst', key: 'calls' },
      isOnlyInTestRuns: true,
      typical: 10,
      settings: tripSettings,
      whyNot: whyNoEjection,
      isProblem: isEjectionBlocked,
      formula: {
        // A count within a window has a minimum of calls as well as a threshold, and either can exceed the window.
        appliesTo: (values) => breakerConfigOf(values).trip !== 'count',
        calculate: calculateFailedCalls,
      },
      ifNothingBreaks: () => 'The breaker stays closed even if every call of a burst fails.',
      caveats: (values) => [
        'This is for the failures that it counts, including those of retries.',
        tripRulesOf(values).slow &&
          values.slowRateToOpen < values.failureRateToOpen &&
          'It assumes that the calls fail fast. Fewer slow calls open the breaker.',
        describeHosts(values),
      ],
      range: (values) => [1, Math.max(200, 2 * callsToOpen(values))],
      testRun(values, calls, phase) {
        const successes = successesToOpen(values)
        const settled = SUCCESS_TIME + 50 + successes * values.sectionTime
        const at = atPhase(settled + 10, 100, phase)
        const succeeding = [{ at: SUCCESS_TIME, set: { arrivalRate: 0 } }]
        return {
          set: {
            // This rate sends exactly `successes` calls: the last arrives half an interval before the traffic stops.
            arrivalRate: (1000 * (successes + 0.5)) / SUCCESS_TIME,
            arrivals: 'even',
            simultaneous: 1,
            // Disable the warm-up, so that the result describes a breaker in steady state.
            allowWarmUp: false,
            retryShare: 0,
            serviceTime: 1,
            serviceDistribution: 'constant',
            workers: Math.max(values.workers, successes),
            downKind: 'refusing',
            countsConnectionErrors: true,
          },
          acts: [...succeeding, { at: settled, do: 'kill' }, { at, do: 'burst', with: { calls } }],
          until: at + 1000 + calls * values.sectionTime,
          failure: [opening],
          failureText: describeOpening(values),
          control: { ...needlessOpening, acts: succeeding },
        }
      },
    },
    {
      key: 'lowTraffic',
      question: 'How much traffic does it need to open?',
      quantityPhrase: 'Traffic',
      quantity: { kind: 'setting', key: 'arrivalRate' },
      typical: 1,
      settings: tripSettings,
      circumstances: ['downKind'],
      listReplaced: (values) => (worstOutage(values, 0).uncounted ? ['downKind'] : []),
      formula: {
        appliesTo: (values) =>
          values.arrivals === 'even' &&
          values.simultaneous === 1 &&
          values.retryShare === 0 &&
          (windowTimeOf(values) === 0 || countedTimeOf(values) > 0),
        calculate: calculateLowTraffic,
        // The step of the arrival rate.
        resolution: () => 0.001,
      },
      whyNot: whyNoEjection,
      caveats: (values, held) => [
        describeHostRate(values) ||
          (held !== undefined && 'It counts the calls through one breaker, including retries.'),
        describeSpacing(values, held),
      ],
      range: (values) => [ampleTrafficOf(values), 0.001],
      testRun(values, _, phase) {
        const at = atPhase(Math.max(warmUpOf(values), Math.min(windowTimeOf(values), MINUTE)) + 2000, 10_000, phase)
        const period = longOutageOf(values)
        const { uncounted, ...outage } = worstOutage(values, at)
        const hangs = uncounted === 'timeouts' || (!uncounted && values.downKind === 'silent')
        const duration = formatDuration(period)
        const fault = hangs ? `while calls hang for ${duration}` : `in an outage of ${duration}`
        const breaker = uncounted ? `the breaker, which counts no ${uncounted},` : 'the breaker'
        return {
          ...outage,
          // Add enough workers, or an overloaded backend would open the breaker even without the outage.
          set: {
            ...outage.set,
            workers: Math.max(values.workers, workersFor(ampleTrafficOf(values), values.serviceTime)),
          },
          until: at + period,
          success: opening,
          control: { ...needlessOpening, until: at },
          failureText: `${breaker} stays closed ${fault}`,
        }
      },
    },
    {
      key: 'scatteredErrors',
      question: 'How many scattered errors may there be?',
      quantityPhrase: 'An error rate of',
      quantity: { kind: 'setting', key: 'connectionErrors' },
      typical: 0.05,
      ifNothingBreaks: () => 'At this load, the breaker stays closed even if every call fails.',
      isByChance: true,
      settings: tripSettings,
      circumstances: ['arrivalRate'],
      needs: () => ['arrivalRate'],
      whyNot: whyNoEjection,
      maxHeld: (values) => (values.serviceTime < saturationTimeOf(values) ? Infinity : 0),
      caveats: (values, held) => [
        held !== undefined && describeErrorOrder(values),
        !isOutlierDetection(values) && 'Retries inside the breaker lower the rate.',
        values.profile === 'resilience4j' && 'The rejections of a bulkhead or a rate limiter count as errors too.',
        isOutlierDetection(values) && 'Envoy can also eject a host by its success rate or failure percentage.',
        describeConcurrency(values),
        describeHosts(values),
      ],
      range: () => [0.0001, 1],
      testRun: planScatteredErrors,
    },
    {
      key: 'slowCalls',
      question: 'How slow may calls be?',
      quantityPhrase: 'A response time of',
      quantity: { kind: 'setting', key: 'serviceTime' },
      typical: 1000,
      settings: ['slowAfter', 'callTimeout'],
      circumstances: ['arrivalRate'],
      formula: { calculate: calculateSlowCalls },
      ifNothingBreaks: () => 'At this load, the breaker stays closed however slow the calls are.',
      whyNot: (values) =>
        slowLimitOf(values) < Infinity
          ? whyNoEjection(values)
          : 'Unless a timeout elsewhere ends them, the breaker stays closed however long calls hang.',
      range: (values) => [slowLimitOf(values) / 10, slowestCallOf(values)],
      caveats: (values) => [
        'That takes enough traffic to open it.',
        values.callTimeout === 0 && 'Unless a timeout elsewhere ends it, a call that hangs is never counted.',
        describeConcurrency(values),
      ],
      testRun(values, responseTime) {
        const { callTimeout, workers } = values
        const mostTraffic = Math.max(ampleTrafficOf(values), roundDown((1000 * MAX_SLOW_CALLS) / slowestCallOf(values)))
        const leastTraffic =
          designOf(values) === '' && windowTimeOf(values) > 0 ? Math.ceil(2 * trafficToFill(values)) : 0
        const arrivalRate = Math.min(Math.max(values.arrivalRate, leastTraffic), Math.ceil(mostTraffic))
        // Every call takes the same time and finds a free worker, so its response time is the service time.
        const enoughWorkers = Math.max(workers, 10 + Math.ceil(4 * arrivalRate * (slowestCallOf(values) / 2000)))
        // opossum divides by the calls that have started, so its failure rate peaks a window after the first timeout.
        const rise = breakerConfigOf(values).rateOver === 'arrivals' ? windowTimeOf(values) : 0
        const counting = Math.min(10 * MINUTE, (4000 * callsToOpen(values)) / arrivalRate)
        return {
          set: { arrivalRate, serviceDistribution: 'constant', workers: enoughWorkers },
          until: Math.ceil(warmUpOf(values) + responseTime + 2000 + rise + counting),
          failure: [opening],
          control: needlessOpening,
          failureText:
            responseTime < (callTimeout || Infinity)
              ? 'slow calls open the breaker although they succeed'
              : 'calls time out and open the breaker',
        }
      },
    },
    openingTimePoint,
  ],
}
