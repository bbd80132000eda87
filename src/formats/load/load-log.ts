import { formatNumber } from '../../base/units.ts'
import type { ImportFailure } from '../../contract/tools.ts'
import { MAX_TRACE_LENGTH } from '../../contract/trace.ts'
import { isFields } from '../syntax/fields.ts'
import { parseTimeColumn } from '../syntax/times.ts'
import type { Column, Point, RecordedSeries } from './series.ts'

/** Converts request timestamps to rates, using buckets of whole seconds. */
function counted(seconds: readonly number[], weights: readonly number[]): readonly Point[] {
  const known = seconds.filter(Number.isFinite)
  const first = Math.floor(known.reduce((min, time) => Math.min(min, time), Infinity))
  const last = known.reduce((max, time) => Math.max(max, time), -Infinity)
  const length = Math.max(1, Math.ceil((last - first + 1) / MAX_TRACE_LENGTH))
  const points: { seconds: number; value: number; location: string }[] = []
  seconds.forEach((time, i) => {
    if (!Number.isFinite(time)) return
    const at = Math.floor((time - first) / length)
    while (points.length <= at) points.push({ seconds: first + points.length * length, value: 0, location: 'the log' })
    const point = points[at]
    if (point) point.value += (weights[i] ?? 1) / length
  })
  return points
}

/** Column names that identify each tool's request log. The first is the timestamp. */
const logs = [
  ['timestamp', 'metric_name'], // k6
  ['timestamp', 'elapsed', 'label'], // JMeter
  ['timestamp', 'latency', 'code', 'seq'], // Vegeta
  ['offset', 'response-time'], // hey
  ['seconds', 'ctime', 'ttime'], // ab
  ['startutc', 'downstreamstatus'], // Traefik
] as const

/** Reads a load test's per-request log. Returns undefined for any other table. */
export function parseRequestTable(columns: readonly Column[]): RecordedSeries | undefined {
  const cells = (name: string) => columns.find((column) => column.name.toLowerCase() === name)?.cells
  const [time] = logs.find((names) => names.every(cells)) ?? []
  const times = time && cells(time)
  if (!times) return undefined
  const metric = cells('metric_name')
  if (metric) return loadFromTimestamps(times.filter((_, i) => metric[i] === 'http_reqs'))
  return withoutTransactions(times, cells('responsemessage') ?? [])
}

/** The message of a row that a JMeter Transaction Controller adds to summarise its requests. */
const TRANSACTION = /^Number of samples in transaction : (\d+)/

/** Counts the requests in a log that may contain JMeter transaction rows. */
function withoutTransactions(times: readonly string[], messages: readonly string[]): RecordedSeries | undefined {
  const sizes = times.map((_, i) => TRANSACTION.exec(messages[i] ?? '')?.[1])
  const requests = times.filter((_, i) => sizes[i] === undefined)
  const transactions = times.length - requests.length
  if (transactions === 0) return loadFromTimestamps(times)
  if (requests.length === 0)
    return loadFromTimestamps(
      times,
      'The log has only JMeter transaction rows, so each was counted as its number of samples.',
      sizes.map(Number),
    )
  return loadFromTimestamps(
    requests,
    `${EACH_LINE} JMeter transaction rows (${formatNumber(transactions)}) were skipped, because they summarise other requests.`,
  )
}

const EACH_LINE = 'Each line was counted as one request to calculate requests per second.'

/** Builds a load from request timestamps. Each stands for one request unless `weights` says otherwise. */
function loadFromTimestamps(
  times: readonly string[],
  notice = EACH_LINE,
  weights: readonly number[] = [],
): RecordedSeries | undefined {
  const read = parseTimeColumn(times, ',')
  if ('failed' in read) return undefined
  const invalid = read.seconds.filter((time) => !Number.isFinite(time)).length
  const notices = [
    notice,
    ...(invalid > 0 ? [`Lines without a valid time (${formatNumber(invalid)}) were ignored.`] : []),
  ]
  const points = counted(read.seconds, weights)
  return { series: [{ name: '', quantity: { kind: 'rate', in: 1 }, points }], errors: [], notices }
}

/** Timestamp patterns of access logs. Capture groups are joined with spaces before parsing. */
const lines = [
  /\[(\d\d)\/([A-Z][a-z]{2})\/(\d{4}):(\d\d:\d\d:\d\d) [+-]\d{4}\] "/, // NGINX, Apache
  /^\[(\d{4}-\d\d-\d\dT[\d:.]+Z)\] "/, // Envoy, Istio
  /^(?:https?|h2|grpcs|wss?) (\d{4}-\d\d-\d\dT[\d:.]+Z) app\//, // load balancers of AWS
  /^(\d{19}),\d{1,3},\d+,\d+,\d+,/, // Vegeta, which writes no header
] as const
/** A request in Gatling's simulation.log, where any number of lines about users may come first. */
const GATLING = /^REQUEST\t.*?\t(\d{13})\t\d{13}\t[OK]{2}/m
/** Number of leading characters examined to detect an access log. */
const BEGINNING = 10_000

/** The log of a web server, a proxy or a load test with a line for each request; undefined for any other text. */
export function parseAccessLog(text: string): RecordedSeries | ImportFailure | undefined {
  const first = text.slice(0, BEGINNING).split('\n')
  const request = GATLING.test(text) ? GATLING : lines.find((line) => first.some((item) => line.test(item)))
  if (!request)
    return /^(?:RUN|USER)\t.*\t\d{13}\b/m.test(first.join('\n'))
      ? { failed: 'This Gatling log has no REQUEST lines.' }
      : undefined
  return loadFromTimestamps(text.split('\n').flatMap((line) => request.exec(line)?.slice(1).join(' ') ?? []))
}

/** Reads `k6 --out json` output. Returns undefined for any other input. */
export function parseK6Log(values: unknown): RecordedSeries | undefined {
  if (!Array.isArray(values) || !values.every(isFields)) return undefined
  const points = values.filter(({ metric, type }) => metric === 'http_reqs' && type === 'Point')
  const times = points.flatMap(({ data }) => (isFields(data) ? [String(data['time'])] : []))
  return times.length > 0 ? loadFromTimestamps(times) : undefined
}
