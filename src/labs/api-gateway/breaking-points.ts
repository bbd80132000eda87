import { formatCount, formatDuration, type Millis } from '../../base/units.ts'
import {
  arrivalsForErrors,
  atPhase,
  describeColdStart,
  describeErrorOrder,
  type LabBreakingPoints,
  periodWith,
  roundDown,
  workersFor,
} from '../../contract/breaking-point.ts'
import type { Finding } from '../../contract/limit.ts'
import { isRetryable } from '../../engines/gateway/retry.ts'
import { WORKERS } from './import-world.ts'
import { backendValues, countPrimaries, type GatewayParams, params, usesBackendWeights } from './params/index.ts'

const settings = ['errorsInRow', 'maxFails', 'failTimeout', 'mostEjected', 'spareServer'] as const
const circumstances = ['arrivalRate', 'backends', 'balance', 'serviceTime'] as const

/**
 * How long a simulation watches the backends: up to 1,000 requests' time, but for NGINX at least twice `fail_timeout`.
 */
const periodOf = ({ arrivalRate, failTimeout, guard }: GatewayParams): Millis =>
  Math.max(periodWith(1000, arrivalRate), guard === 'nginx' ? 2 * failTimeout : 0)

const SERVERS_DIFFER =
  'The servers differ in max_fails or fail_timeout, but the lab gives all of them the same values, so it cannot test ' +
  'this. NGINX never takes a server with max_fails=0 out of rotation.'

function whyNot({ guard, serversDiffer }: GatewayParams): string | undefined {
  if (guard !== 'none') return undefined
  return serversDiffer
    ? SERVERS_DIFFER
    : 'These settings have no passive health check to take a backend out of rotation.'
}

function whyNoEjection({ arrivalRate, backends }: GatewayParams): string | undefined {
  if (backends === 1) return 'With one backend, an ejection leaves no other to take its requests.'
  return arrivalRate === 0 ? 'Without requests, a passive health check notices nothing.' : undefined
}

/**
 * Returns the failure's wording, such as "every backend is out of rotation at once". With Envoy's panic mode on, it
 * says "ejected" instead, because Envoy then routes to ejected backends too.
 */
const describeEmptyRotation = ({ guard, panic }: GatewayParams): string =>
  guard === 'outlier' && panic > 0 ? 'every backend is ejected at once' : 'every backend is out of rotation at once'

/** The most requests per second that neither the backends nor a rate limit reject. A rate limit of 0 is turned off. */
const capacityOf = (values: GatewayParams): number =>
  Math.min(
    (1000 * countPrimaries(values) * values.workers) / values.serviceTime,
    values.globalRate || Infinity,
    (values.userRate || Infinity) * values.users,
    (values.addressRate || Infinity) * (values.users / values.officeUsers),
  )

/** The mean time between two requests to the first backend. */
function requestGapOf(values: GatewayParams): Millis {
  const weights = backendValues(values, 'weight')
    .slice(0, countPrimaries(values))
    .map((weight) => (usesBackendWeights(values) ? weight : 1))
  const total = weights.reduce((sum, weight) => sum + weight, 0)
  return (1000 * total) / (weights[0] ?? 1) / Math.max(values.arrivalRate, 0.001)
}

/** The time in which a failing backend gets enough requests to be ejected, and one more. */
const timeToEject = (values: GatewayParams): Millis =>
  ((values.guard === 'nginx' ? values.maxFails : values.errorsInRow) + 1) * requestGapOf(values)

/**
 * NGINX counts a 500 toward `max_fails` only if `proxy_next_upstream` lists it. Up to 1.31.11, which the model follows,
 * it must also retry the request (`ngx_http_upstream_test_next`).
 */
function describeMissedEjection(values: GatewayParams): string {
  const stays = 'the failing backend stays in rotation'
  if (values.guard !== 'nginx') return stays
  if (!isRetryable(values, 'error')) return `${stays}, as proxy_next_upstream does not list http_500`
  return values.tries > 1 ? stays : `${stays}, as NGINX up to 1.31.11 counts only a 500 that it retries`
}

/** Returns the settings with the arrival rate that each primary backend gets. */
const perBackend = (values: GatewayParams): GatewayParams => ({
  ...values,
  arrivalRate: values.arrivalRate / countPrimaries(values),
})

function listErrorCaveats(values: GatewayParams): readonly (string | false)[] {
  const { arrivalRate, backends, errorsInRow, guard, serviceTime, tries } = values
  return [
    describeErrorOrder(perBackend(values)),
    guard !== 'nginx' && describeColdStart(arrivalRate / backends, serviceTime, errorsInRow),
    tries > 1 && 'A request that times out or fails on every attempt counts against each backend that it tries.',
    guard === 'nginx'
      ? 'A server at its max_conns is unavailable too.'
      : 'Active health checks, and ejection by success rate or failure percentage, can remove backends too.',
  ]
}

function describeLastBackend({ backends, guard }: GatewayParams): string {
  if (backends > 1) return `At least one of the ${backends} backends stays in rotation even if every attempt fails.`
  const stays = 'The only backend stays in rotation even if every attempt fails.'
  return guard === 'nginx'
    ? `${stays} It assumes that its name has one address. With two, as localhost often has, max_fails applies to both.`
    : stays
}

/** Says how few failures make NGINX skip a server, and whether one request can cause them on every server. */
function describeMaxFails(values: GatewayParams): Finding<GatewayParams> | undefined {
  if (values.guard !== 'nginx' || values.backends === 1) return undefined
  const { backends, failTimeout, maxFails } = values
  const text = `After ${formatCount(maxFails, 'errors')} or timeouts, NGINX skips a server for ${formatDuration(failTimeout)}.`
  const decidedBy = ['maxFails', 'failTimeout'] as const
  if (maxFails > 1) return { text, decidedBy }
  return {
    text:
      `After one error or timeout, NGINX skips a server for ${formatDuration(failTimeout)}. Once that has happened to ` +
      `all ${backends}, it has “no live upstreams”. One request that is retried can do that to several.`,
    decidedBy,
    isProblem: true,
  }
}

function describeEjection(values: GatewayParams): Finding<GatewayParams> {
  if (values.guard !== 'nginx')
    return {
      text: `An ejection takes ${formatCount(values.errorsInRow, 'errors')} in a row.`,
      decidedBy: ['errorsInRow'],
    }
  if (!isRetryable(values, 'error'))
    return {
      text: 'NGINX does not count a 500, because proxy_next_upstream does not list http_500.',
      decidedBy: ['retryOn'],
    }
  return values.tries > 1
    ? { text: `An ejection takes ${formatCount(values.maxFails, 'errors')}.`, decidedBy: ['maxFails'] }
    : { text: 'Up to 1.31.11, NGINX counts only a 500 that it retries, and it has one try.', decidedBy: ['tries'] }
}

export const breakingPoints: LabBreakingPoints<GatewayParams> = {
  calm: {
    ...Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`backend${index + 1}`, 'healthy'])),
    flaky: 0,
    noisyRate: 0,
    forgedRate: 0,
    accountsRate: 0,
    poisonEvery: 0,
    loadShape: 'steady',
  },
  assume: (values) => ({
    serviceTime: Math.min(200, roundDown(Math.min(values.timeout || Infinity, values.tryTimeout || Infinity) / 4)),
    backends: values.backends,
    balance: 'roundRobin',
    // The lab cannot switch its timeouts off, so they are as long as their sliders allow.
    tryTimeout: params.tryTimeout.max,
    timeout: params.timeout.max,
    // By default, NGINX tries every server, but not after a 500, which therefore does not count toward max_fails.
    ...(values.guard === 'nginx' ? { tries: values.backends, retryOn: 'noAnswer' } : { tries: 1 }),
    arrivalRate: Math.min(8, roundDown(capacityOf(values) / 2)),
  }),
  sizeForLoad: (values) => ({
    workers: Math.max(WORKERS, workersFor(perBackend(values).arrivalRate, values.serviceTime)),
  }),
  configuredBy: ['guard'],
  points: [
    {
      key: 'scatteredErrors',
      question: 'How many scattered errors may there be before no backend is left?',
      quantityPhrase: 'An error rate of',
      quantity: { kind: 'setting', key: 'flaky' },
      typical: 0.05,
      ifNothingBreaks: describeLastBackend,
      // Envoy used to compare max_ejection_percent before an ejection, so 75% let it eject all of three hosts.
      whatIf: ({ guard }) =>
        guard === 'outlier'
          ? { text: 'If Envoy exceeds its max ejection percentage, as it could before 1.28', set: { mostEjected: 1 } }
          : undefined,
      isByChance: true,
      settings: [...settings, 'openWait', 'baseEjection'],
      circumstances,
      needs: () => ['arrivalRate', 'backends'],
      withoutLoad: describeMaxFails,
      whyNot: (values) => (values.serversDiffer && values.guard === 'nginx' ? SERVERS_DIFFER : whyNot(values)),
      caveats: listErrorCaveats,
      range: () => [0.001, 1],
      testRun: (values) => ({
        set: { arrivals: arrivalsForErrors(perBackend(values)) },
        until: periodOf(values),
        failure: [{ probe: 'usable', atMost: 0 }],
        failureText: `${describeEmptyRotation(values)} within ${formatDuration(periodOf(values))}`,
      }),
    },
    {
      key: 'failingBackend',
      question: 'How soon is a backend that returns 500 ejected?',
      quantityPhrase: 'An outage',
      passedAs: 'detected',
      quantity: { kind: 'length', act: 'backend1' },
      isOnlyInTestRuns: true,
      typical: 10_000,
      isByChance: true,
      settings: [...settings, 'retryOn'],
      circumstances,
      needs: () => ['arrivalRate', 'backends'],
      withoutLoad: describeEjection,
      whyNot: (values) => whyNot(values) ?? whyNoEjection(values),
      caveats: ({ guard }, held) => [
        held !== undefined && 'It is for the first backend, and for evenly spaced requests through one proxy.',
        held !== undefined &&
          guard === 'nginx' &&
          'It assumes requests that NGINX may retry, unlike a POST, and one worker process or a shared zone.',
        held !== undefined &&
          guard === 'breaker' &&
          'It assumes that no active check passes meanwhile, which resets the count in Kong.',
      ],
      range: (values) => [Math.max(periodOf(values), 5 * timeToEject(values)), requestGapOf(values)],
      timingMargin: requestGapOf,
      testRun(values, length, phase) {
        const at = atPhase(2000, requestGapOf(values), phase)
        const ejection = { probe: 'usable', atMost: values.backends - 1 }
        return {
          set: { arrivals: 'even', pageLoad: 1 },
          acts: [
            { at, set: { backend1: 'fails' } },
            { at: at + length, do: 'heal' },
          ],
          // The run ends just before the outage, so that it shows the backend while that still fails.
          until: at + length - 1,
          shownFrom: Math.ceil(at + timeToEject(values)),
          success: ejection,
          control: { failure: [ejection], failureText: 'a backend leaves the rotation' },
          failureText: describeMissedEjection(values),
        }
      },
    },
  ],
}
