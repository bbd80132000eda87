import type { Millis } from '../../base/units.ts'

/** The implementation being modelled: Setpoint's default, the reference code, or a library. */
export type BreakerProfile = 'setpoint' | 'reference' | 'resilience4j' | 'gobreaker' | 'polly' | 'hystrix' | 'opossum'

/** The one library whose timing the model does not follow. */
export const HYSTRIX_TIMING_DIFFERENCE =
  'Timing differs from Hystrix, which checks its error rate every 500 ms and so opens up to that much later.'

/** Numeric breaker settings. Each profile ignores the ones that it does not support. */
export interface BreakerSettings {
  /** Failure threshold for the total, consecutive and count trip rules. */
  readonly failuresToOpen: number
  /** Failure rate threshold, from 0 to 1. */
  readonly failureRateToOpen: number
  /** Slow-call rate threshold, from 0 to 1. */
  readonly slowRateToOpen: number
  /** A call is slow when it takes strictly longer than this. */
  readonly slowAfter: Millis
  /** Size of a count-based window. */
  readonly windowCalls: number
  /** Duration of a time-based window. */
  readonly windowTime: Millis
  /** Number of buckets in a time-based window. Results expire one bucket at a time. */
  readonly windowBuckets: number
  /** Minimum number of calls in the window before it is evaluated. */
  readonly minimumCalls: number
  /** Recovery timeout: how long an open breaker rejects calls before probing. */
  readonly openWait: Millis
  /** Backoff multiplier applied to the wait on each reopening; 1 disables backoff. */
  readonly openWaitGrowth: number
  /** Upper limit on the wait after backoff. */
  readonly openWaitLongest: Millis
  /** Maximum random deviation of the wait, as a fraction from 0 to 1. */
  readonly openWaitJitter: number
  /** Probes permitted in half-open; 0 means any number. */
  readonly probes: number
  /** Successful probes that close the breaker. */
  readonly probesToClose: number
  /** Half-open timeout; 0 disables it. */
  readonly halfOpenLongest: Millis
}

/** A base for a breaker that uses only some settings. It has one probe, and no backoff, jitter or half-open timeout. */
export const neutralBreakerSettings: BreakerSettings = {
  failuresToOpen: 1,
  failureRateToOpen: 1,
  slowRateToOpen: 1,
  slowAfter: 60_000,
  windowCalls: 1,
  windowTime: 0,
  windowBuckets: 1,
  minimumCalls: 0,
  openWait: 0,
  openWaitGrowth: 1,
  openWaitLongest: 0,
  openWaitJitter: 0,
  probes: 1,
  probesToClose: 1,
  halfOpenLongest: 0,
}

/** Non-numeric breaker settings. Not every profile supports them. */
export interface BreakerOptions {
  /** Trip on total failures, consecutive failures, failures in the window, or the failure rate. */
  readonly trip: 'total' | 'consecutive' | 'count' | 'rate'
  /** Count-based or time-based sliding window. */
  readonly window: 'calls' | 'time'
  /** Whether the slow-call rate can also open the breaker. */
  readonly slow: boolean
  /** Whether the next call or a timer triggers the transition to half-open. */
  readonly recovery: 'onAdmit' | 'timer'
  /** State to enter when the half-open timeout expires. */
  readonly halfOpenThen: 'open' | 'closed'
}

export const defaultBreakerOptions: BreakerOptions = {
  trip: 'count',
  window: 'calls',
  slow: false,
  recovery: 'onAdmit',
  halfOpenThen: 'open',
}

/** The options that each profile lets the user configure. */
export const supportedOptions: Readonly<Record<BreakerProfile, readonly (keyof BreakerOptions)[]>> = {
  setpoint: ['trip', 'window', 'slow', 'recovery', 'halfOpenThen'],
  reference: [],
  resilience4j: ['window', 'recovery', 'halfOpenThen'],
  gobreaker: ['trip'],
  polly: [],
  hystrix: [],
  opossum: [],
}

/** The numeric settings that each profile can use. Others have no effect. */
export const supportedSettings: Readonly<Record<BreakerProfile, readonly (keyof BreakerSettings)[]>> = {
  setpoint: [
    'failuresToOpen',
    'failureRateToOpen',
    'slowRateToOpen',
    'slowAfter',
    'windowCalls',
    'windowTime',
    'windowBuckets',
    'minimumCalls',
    'openWait',
    'openWaitGrowth',
    'openWaitLongest',
    'openWaitJitter',
    'probes',
    'probesToClose',
    'halfOpenLongest',
  ],
  reference: ['failuresToOpen', 'openWait'],
  resilience4j: [
    'failureRateToOpen',
    'slowRateToOpen',
    'slowAfter',
    'windowCalls',
    'windowTime',
    'minimumCalls',
    'openWait',
    'openWaitGrowth',
    'openWaitLongest',
    'openWaitJitter',
    'probes',
    'halfOpenLongest',
  ],
  gobreaker: [
    'failuresToOpen',
    'failureRateToOpen',
    'windowTime',
    'windowBuckets',
    'minimumCalls',
    'openWait',
    'probes',
  ],
  polly: [
    'failureRateToOpen',
    'windowTime',
    'minimumCalls',
    'openWait',
    'openWaitGrowth',
    'openWaitLongest',
    'openWaitJitter',
  ],
  hystrix: ['failureRateToOpen', 'windowTime', 'minimumCalls', 'openWait'],
  opossum: ['failureRateToOpen', 'windowTime', 'windowBuckets', 'minimumCalls', 'openWait'],
}

/** Each library's documented defaults. Times are in milliseconds. */
export const libraryDefaults: Readonly<Record<BreakerProfile, Partial<BreakerSettings>>> = {
  setpoint: {},
  reference: { failuresToOpen: 5, openWait: 60_000 },
  resilience4j: {
    failureRateToOpen: 0.5,
    slowRateToOpen: 1,
    slowAfter: 60_000,
    windowCalls: 100,
    windowTime: 100_000,
    minimumCalls: 100,
    openWait: 60_000,
    openWaitGrowth: 1,
    openWaitJitter: 0,
    probes: 10,
    halfOpenLongest: 0,
  },
  gobreaker: { failuresToOpen: 5, windowTime: 0, windowBuckets: 1, openWait: 60_000, probes: 1 },
  polly: {
    failureRateToOpen: 0.1,
    windowTime: 30_000,
    minimumCalls: 100,
    openWait: 5000,
    openWaitGrowth: 1,
    openWaitJitter: 0,
  },
  hystrix: { failureRateToOpen: 0.5, windowTime: 10_000, minimumCalls: 20, openWait: 5000 },
  opossum: { failureRateToOpen: 0.5, windowTime: 10_000, windowBuckets: 10, minimumCalls: 0, openWait: 30_000 },
}
