import { rateIntervalSeconds, unitSeconds } from '../syntax/numbers.ts'

/** What a column or metric measures, inferred from its name. */
export type Quantity =
  | { readonly kind: 'time' }
  /** Requests per `in` seconds: 1 for a per-second rate, 60 for "per minute" and `increase(…[1m])`. */
  | { readonly kind: 'rate'; readonly in: number }
  /** Requests with no stated interval, which are assumed to be per second. */
  | { readonly kind: 'requests' }
  /** A cumulative request counter. */
  | { readonly kind: 'counter' }
  /** Requests per row interval, which is `period` seconds if the name says so. */
  | { readonly kind: 'count'; readonly period?: number }
  /** Not a request metric: users, errors, latency, bytes or CPU. */
  | { readonly kind: 'other' }
  | { readonly kind: 'unknown' }

/** Builds a regular expression alternation. */
const any = (...words: readonly string[]): string => `(${words.join('|')})`

const WHICH = any('date', 'unix', 'epoch', 'event', 'sample', 'start', 'end', 'local', 'utc', 'elapsed', 'test', 'x')
const TIME = new RegExp(
  `^[@_]?(${WHICH}[\\s_-]?)*${any(
    'time',
    'timestamp',
    'ts',
    'date',
    'datetime',
    'epoch',
    'elapsed',
    'instant',
    'seconds?',
    'minutes?',
    'hours?',
    'zeit(punkt|stempel)?',
    'datum',
    'uhrzeit',
    'sekunden?',
    'stunden?',
    'heure',
    'temps',
    'hora',
    'fecha',
    'tiempo',
    'ora',
    'data',
  )}$`,
  'i',
)
/** Words for "requests" in several languages. */
const REQUESTS = new RegExp(
  any(
    'requests?',
    '\\breqs?\\b',
    '\\breqps\\b',
    '\\b[rqth]ps\\b',
    '\\b[rqt]p[mh]\\b',
    '\\bquer(y|ies)\\b',
    '\\b(hits|calls|transactions|throughput|load|traffic|ops)\\b',
    'page[ _]?views',
    '\\bvisits\\b',
    'anfragen?',
    'aufrufe',
    'zugriffe',
    '\\blast\\b',
    'requêtes?',
    'peticiones',
    'solicitudes',
    'richieste',
  ),
  'i',
)
/** Gauges of concurrency, which count requests at an instant rather than over an interval. */
const CONCURRENT = /\b(in ?flight|in ?progress|concurren\w+|active|outstanding|pending|queued|waiting|current)\b/i
/** Nouns that make a name such as `error-pages` or `failure-detector` that of a service. */
const COMPONENT = any('pages?', 'service', 'svc', 'server', 'handler', 'tracker', 'reporter', 'collector', 'detector')
const FAILED = new RegExp(`(fail(?!over)|error|fehler|erreur)(?!(ure)?-${COMPONENT}\\b)`, 'i')
const OTHER = new RegExp(
  any(
    'latenc',
    'duration',
    'dauer',
    '(response|antwort)[\\s_]?(time|zeit)',
    'elapsed',
    'median',
    'average',
    'percentile',
    '\\bp\\d\\d',
    '^\\d+(\\.\\d+)?%$',
    '%',
    '\\b(mean|min|max|avg)\\b',
    'users?\\b',
    '\\bvus?\\b',
    'threads?',
    'nutzer',
    'cpu',
    'memory',
    'speicher',
    '\\bmem\\b',
    'bytes',
    'size',
    'seconds_(total|sum|bucket)',
    'status',
    'code',
    '\\bpods?\\b',
    'replicas',
    'instances',
  ),
  'i',
)

/** Whether a name has a word for another quantity. In “orders/min”, “min” is not a minimum. */
const isOther = (name: string): boolean => OTHER.test(name.replace(/(?:\/ ?|per )min\b/i, ''))

/** Only this much of a name is examined, which bounds the cost of the patterns. */
const MAX_NAME_LENGTH = 500

/** Removes Prometheus labels from a name. */
const withoutLabels = (name: string): string =>
  name
    .slice(0, MAX_NAME_LENGTH)
    .replace(/\{[^}]*\}?/g, '')
    .trim()

/** Separates the words of snake_case, kebab-case, dotted and camelCase names with spaces. */
const wordsOf = (name: string): string =>
  withoutLabels(name)
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[\s_.:-]+/g, ' ')

/** Returns the seconds per unit that a time column's name states, as in "time_min" or "t (ms)". */
export const statedTimeUnit = (name: string): number | undefined =>
  wordsOf(name)
    .split(/[^a-zéí]+/i)
    .map(unitSeconds)
    .find((seconds) => seconds !== undefined)

/** Returns the interval in seconds that a name states for its values: 60 for "orders_per_minute". */
export const statedInterval = (name: string): number | undefined => rateIntervalSeconds(wordsOf(name))

/** Whether a query measures something other than requests, such as latency, bytes, errors or a ratio of rates. */
function isOtherRate(query: string): boolean {
  const [, metric = ''] = /(?:rate|increase)\(\s*([\w:]+)/i.exec(query) ?? []
  return /rate\(.*\/.*rate\(/is.test(query) || (metric !== '' && inferQuantity(metric).kind === 'other')
}

/** Returns the constant that a query is multiplied by: 60 for `sum(rate(x[5m])) * 60`. */
function multiplierOf(query: string): number {
  const [, before] = /(?:^|[\s(])([\d.]+)\s*\*/.exec(query) ?? []
  const after = [...query.matchAll(/([*/])\s*([\d.]+)/g)].map(([, sign, by]) =>
    sign === '*' ? Number(by) : 1 / Number(by),
  )
  const product = after.reduce((all, factor) => all * factor, Number(before ?? 1))
  return product > 0 && Number.isFinite(product) ? Number(product.toPrecision(12)) : 1
}

/** Whether a series is a statistic of the load or a bound on it, and so must not be added to it. */
export const isStatistic = (name: string): boolean =>
  /\b(mean|(?<!\/ ?|per )min|max|avg|average|median|peak|limit|capacity|p\d\d)\b/i.test(wordsOf(name))

/** Returns the outcome that a series counts, by its name or its labels. */
export function outcomeOf(name: string): 'success' | 'failure' | undefined {
  const text = name.slice(0, MAX_NAME_LENGTH).replaceAll('_', ' ')
  if (FAILED.test(text) || /[Uu]nsuccess|\bKO\b/.test(text)) return 'failure'
  return /succe[se]|erfolg|\b(ok|passed|2xx|200)\b/i.test(text) ? 'success' : undefined
}

/** The metrics in which AWS's own services count requests. */
export const CLOUDWATCH_REQUESTS = /^(RequestCount|Requests|Invocations|Count)$/

/** CloudWatch's full label ends in the metric, the statistic and the period in seconds. The rest names the resource. */
export function parseCloudWatchLabel(name: string) {
  const [, metric = '', statistic, period] =
    /(\S+) (Sum|SampleCount|Average|Minimum|Maximum|p[\d.]+) ([1-9]\d*)$/.exec(name.slice(-MAX_NAME_LENGTH)) ?? []
  if (statistic === undefined) return undefined
  const isLoad = inferQuantity(metric).kind !== 'other' && !/throttle|connection|host|consumed|[1-5]xx/i.test(metric)
  return {
    metric,
    statistic,
    period: Number(period),
    isLoad,
    dimensions: name.slice(-MAX_NAME_LENGTH).split(' ').slice(0, -3),
  }
}

/** Infers what a column or metric measures from its name. */
export function inferQuantity(name: string): Quantity {
  const label = parseCloudWatchLabel(name)
  if (label)
    return label.isLoad && ['Sum', 'SampleCount'].includes(label.statistic)
      ? { kind: 'count', period: label.period }
      : { kind: 'other' }
  const bare = withoutLabels(name)
  if (isOtherRate(bare)) return { kind: 'other' }
  const [, length, span = 's'] = /\bincrease\(.*\[(\d+)([smhd])\]/i.exec(bare) ?? []
  if (length !== undefined) return { kind: 'rate', in: Number(length) * (unitSeconds(span) ?? 1) * multiplierOf(bare) }
  if (/\bi?rate\(/i.test(bare)) return { kind: 'rate', in: multiplierOf(bare) }
  if (TIME.test(bare.replace(/\s*[([].*$|[_\s](ms|s|min|h|utc)$|\sper\s.*$/i, ''))) return { kind: 'time' }
  if (FAILED.test(bare)) return { kind: 'other' }
  const asked = REQUESTS.test(bare)
  const words = wordsOf(bare)
  // Elasticsearch buckets, Datadog counts and cloud providers' per-interval sums.
  if (/^doc_count$|\.as_count\(\)/i.test(bare) || (asked && /\b(sum|summe|somme)\)?$/i.test(bare)))
    return { kind: 'count' }
  const interval = statedInterval(bare)
  if (interval !== undefined && (asked || (REQUESTS.test(words) && !isOther(words))))
    return { kind: 'rate', in: interval }
  if (CONCURRENT.test(words) && !/rate/i.test(words)) return { kind: 'other' }
  if (/_(total|count)$/i.test(bare) && (asked || /http|grpc/i.test(bare) || !isOther(bare))) return { kind: 'counter' }
  if (/^(total|cumulative|kumul\w*) (request|call|hit|anfrage)/i.test(bare)) return { kind: 'counter' }
  if (isOther(bare)) return { kind: 'other' }
  if (/count\)?(\s|$)|^(count|number|anzahl|nombre|número)\b/i.test(bare)) return { kind: 'count' }
  if (/\b(page ?views|visits)$/i.test(words)) return { kind: 'count' }
  return { kind: asked ? 'requests' : 'unknown' }
}
