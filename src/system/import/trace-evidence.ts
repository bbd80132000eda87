import { formatDuration, formatPercent, formatSignificant, type Millis } from '../../base/units.ts'
import { MAX_DIFFERENCE } from '../format/observed-limits.ts'

// Computes and compares the same statistics for an entry operation's traced and simulated requests.

/** One request, traced or simulated, without the work that it did not wait for. */
export interface RequestRecord {
  /** NaN if it is unknown. */
  duration: Millis
  hasFailed: boolean
  /** The attempts that each service received. */
  readonly calls: Map<string, number>
  /** The services that it reached without an optional call. */
  readonly needs: Set<string>
}

/** A mean over requests, with the square of its standard error. */
interface Estimate {
  readonly mean: number
  readonly variance: number
}

/** The statistics of an entry operation's requests, from either the traces or the model. */
export interface RequestStatistics {
  readonly requests: number
  /** In ascending order. */
  readonly durations: Float64Array
  readonly failed: Estimate
  /** `failed` is the ratio of requests that fail if the service crashes: those that need it or fail anyway. */
  readonly services: ReadonlyMap<string, { readonly calls: Estimate; readonly failed: Estimate }>
}

const MAX_SHARE_DIFFERENCE = 0.05
/** Each operation has dozens of figures, so a difference must exceed this many standard errors. */
const MIN_SCORE = 3
const MIN_TIME_DIFFERENCE: Millis = 1
/** The minimum number of traced durations for comparing the p95. */
const MIN_FOR_TAIL = 20

export function summarizeRequests(records: readonly RequestRecord[]): RequestStatistics {
  const requests = records.length
  function estimate(read: (record: RequestRecord) => number | boolean): Estimate {
    const values = records.map(read).map(Number)
    const mean = values.reduce((total, value) => total + value, 0) / requests
    return {
      mean,
      variance: values.reduce((total, value) => total + (value - mean) * (value - mean), 0) / requests / requests,
    }
  }
  const names = new Set<string>()
  for (const { calls } of records) for (const name of calls.keys()) names.add(name)
  const measure = (name: string) => ({
    calls: estimate(({ calls }) => calls.get(name) ?? 0),
    failed: estimate(({ hasFailed, needs }) => hasFailed || needs.has(name)),
  })
  return {
    requests,
    durations: Float64Array.from(records.map(({ duration }) => duration).filter((time) => time >= 0)).sort(),
    failed: estimate(({ hasFailed }) => hasFailed),
    services: new Map([...names].map((name) => [name, measure(name)])),
  }
}

/** The nearest-rank percentile of the durations. */
export const durationAt = ({ durations }: RequestStatistics, ratio: number): Millis =>
  durations[Math.max(0, Math.ceil(Math.min(1, ratio) * durations.length) - 1)] ?? Number.NaN

const differs = (a: Estimate, b: Estimate, tolerance: number): boolean =>
  Math.abs(a.mean - b.mean) > Math.max(tolerance, MIN_SCORE * Math.sqrt(a.variance + b.variance))

const contrast = (format: (value: number) => string, simulated: number, traced: number): string =>
  `${format(simulated)} in the model and ${format(traced)} in the traces`

function compareLatency(
  traced: RequestStatistics,
  simulated: RequestStatistics,
  label: string,
  ratio: number,
): readonly string[] {
  const error = MIN_SCORE * Math.sqrt(ratio * (1 - ratio) * (1 / traced.durations.length + 1 / simulated.requests))
  const expected = durationAt(traced, ratio)
  const actual = durationAt(simulated, ratio)
  const isClose = Math.abs(actual - expected) <= Math.max(MIN_TIME_DIFFERENCE, MAX_DIFFERENCE * expected)
  // Also accept a value within the percentile's confidence interval, which is wide if the latencies are multimodal.
  const isChance =
    actual >= (1 - MAX_SHARE_DIFFERENCE) * durationAt(traced, ratio - error) &&
    actual <= (1 + MAX_SHARE_DIFFERENCE) * durationAt(traced, ratio + error)
  return isClose || isChance ? [] : [`The ${label} latency is ${contrast(formatDuration, actual, expected)}.`]
}

/** Says in which figures a model differs from its traces, the most serious first. Only `services` are compared. */
export function compareEvidence(
  traced: RequestStatistics,
  simulated: RequestStatistics,
  services: readonly string[],
): readonly string[] {
  const pairs = services.map((name) => {
    const read = (evidence: RequestStatistics) =>
      evidence.services.get(name) ?? { calls: { mean: 0, variance: 0 }, failed: evidence.failed }
    return { name, expected: read(traced), actual: read(simulated) }
  })
  const compareFailures = (subject: string, actual: Estimate, expected: Estimate): readonly string[] =>
    differs(actual, expected, MAX_SHARE_DIFFERENCE)
      ? [`${subject} is ${contrast(formatPercent, actual.mean, expected.mean)}.`]
      : []
  const timed = traced.durations.length
  return [
    ...compareFailures('The error rate', simulated.failed, traced.failed),
    ...pairs
      .filter(({ name }) => traced.services.has(name) || simulated.services.has(name))
      .flatMap(({ actual, expected, name }) =>
        compareFailures(`The share of requests that cannot succeed without ${name}`, actual.failed, expected.failed),
      ),
    ...(timed > 0 ? compareLatency(traced, simulated, 'median', 0.5) : ['No trace has a duration to compare.']),
    ...(timed >= MIN_FOR_TAIL ? compareLatency(traced, simulated, 'p95', 0.95) : []),
    ...pairs
      .filter(({ actual, expected }) =>
        differs(actual.calls, expected.calls, Math.max(MAX_SHARE_DIFFERENCE, MAX_DIFFERENCE * expected.calls.mean)),
      )
      .map(
        ({ actual, expected, name }) =>
          `Calls to ${name} per request are ${contrast(formatSignificant, actual.calls.mean, expected.calls.mean)}.`,
      ),
  ]
}

/** What the traces show of each entry operation, by its key in the system. */
export type TraceEvidence = ReadonlyMap<string, RequestStatistics>
