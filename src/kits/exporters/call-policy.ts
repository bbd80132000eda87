import { formatDuration, type Millis } from '../../base/units.ts'
import {
  applicable,
  fileText,
  formatComments,
  formatSeconds,
  grpcTimeout,
  kubernetesName,
} from '../../formats/export.ts'
import { COMPARED_ONCE, compared, customResource, envoySchema, TESTED_NGINX } from '../../formats/export-evidence.ts'
import { backoffs, resolveCallSettings } from '../requests/settings.ts'
import { type ChainSettings, computeWorstCaseDurations } from '../requests/worst-case.ts'
import type { SharedExporter } from './exporter.ts'

/** Builds the header comment: each service's worst-case duration, followed by notes on the target. */
const headerComments = (
  mark: string,
  values: ChainSettings,
  ...notes: readonly (string | undefined)[]
): readonly string[] =>
  formatComments(mark, [
    ...computeWorstCaseDurations(values).map(({ allowed, attempts, fits, name, timeout, worst }) => {
      const tries = `${attempts} ${attempts === 1 ? 'attempt' : 'attempts'} of at most ${formatDuration(timeout)}`
      if (allowed === Infinity) return `${name} takes up to ${formatDuration(worst)} (${tries}).`
      const verdict = fits ? 'fits' : 'does NOT fit'
      return (
        `${name} takes up to ${formatDuration(worst)} (${tries}), which ${verdict} within its caller's ` +
        `${formatDuration(allowed)} timeout.`
      )
    }),
    ...notes,
    values.retriesAt === 'first' || values.retriesAt === 'last'
      ? `Apply the retry policy only to the ${values.retriesAt} caller in the chain, and disable retries elsewhere.`
      : undefined,
  ])

/** Returns a timeout that covers all attempts of a service that retries. */
const routeTimeout = (values: ChainSettings): Millis =>
  Math.ceil(computeWorstCaseDurations({ ...values, retriesAt: 'every' })[0]!.worst)

const retriedStatuses = ({ retryErrors, retryRejections }: ChainSettings): readonly string[] =>
  applicable(retryErrors && '500', retryRejections && '502', retryRejections && '503')

/** Envoy's `5xx` condition also retries timeouts, so narrower policies must list status codes instead. */
function envoyConditions(values: ChainSettings): { readonly on: readonly string[]; readonly codes: readonly string[] } {
  const all = values.retryConnect && values.retryErrors && values.retryRejections && values.retryTimeouts
  return {
    on: applicable(all && '5xx', values.retryTimeouts && 'reset', values.retryConnect && 'connect-failure'),
    codes: all ? [] : retriedStatuses(values),
  }
}

const envoyBudget = (percent: number): string =>
  `retry_budget:\n        budget_percent: { value: ${percent} }\n        min_retry_concurrency: 3`

/**
 * Fallback for retry budgets that Envoy lacks. They allow almost no retries in an outage, as does a small
 * `max_retries`.
 */
const envoyRetryLimits: Partial<Record<ChainSettings['budget'], string>> = {
  none: 'max_retries: 1000 # no budget; without this line at most 3 run at once',
  envoy: envoyBudget(20),
  finagle: envoyBudget(20),
  sre: envoyBudget(10),
}

const maxBackoff = (first: Millis): Millis => Math.max(first, Math.min(first * 10, 60_000))

/** An imported method arrives as "package.Service-Method". Names from other systems would match no gRPC call. */
function grpcSelector(name: string): { readonly service: string; readonly method: string | undefined } {
  const [, service = 'example.Next', method] = /^((?:\w+\.)*[A-Z]\w*)(?:-(\w+))?$/.exec(name) ?? []
  return { service, method }
}

const grpcStatuses = ({ retryConnect, retryErrors, retryRejections }: ChainSettings): readonly string[] =>
  applicable((retryConnect || retryRejections) && 'UNAVAILABLE', retryErrors && 'INTERNAL')

function grpc(values: ChainSettings, name = ''): string {
  const { backoff, budget, callTimeout, hedgeAfter, retryAttempts, retryBackoff } = resolveCallSettings(values)
  const max = Math.min(5, retryAttempts + 1)
  const method = {
    name: [grpcSelector(name)],
    timeout: grpcTimeout(callTimeout),
    ...(hedgeAfter > 0
      ? {
          hedgingPolicy: {
            maxAttempts: 2,
            hedgingDelay: formatSeconds(hedgeAfter),
            nonFatalStatusCodes: ['UNAVAILABLE'],
          },
        }
      : retryAttempts > 0 && grpcStatuses(values).length > 0
        ? {
            retryPolicy: {
              maxAttempts: max,
              initialBackoff: formatSeconds(retryBackoff),
              maxBackoff: formatSeconds(maxBackoff(retryBackoff)),
              backoffMultiplier: backoff === 'fixed' ? 1 : 2,
              retryableStatusCodes: grpcStatuses(values),
            },
          }
        : {}),
  }
  const throttling = budget === 'none' ? {} : { retryThrottling: { maxTokens: 10, tokenRatio: 0.1 } }
  return fileText([
    ...headerComments(
      '//',
      // Compute the worst case with gRPC's semantics, regardless of the simulated profile.
      { ...values, ...resolveCallSettings(values), rules: 'grpc' },
      'The service name must be fully qualified. UNAVAILABLE stands for failed connections and 503, INTERNAL for 500.',
      callTimeout % 1000 === 0
        ? undefined
        : 'Keep all nine decimal places of the timeout: grpc-js reads them as nanoseconds.',
      'The deadline covers all attempts and propagates with the context. Abandoned calls are cancelled.',
    ),
    `const serviceConfig = \`${JSON.stringify({ methodConfig: [method], ...throttling }, null, 2)}\``,
  ])
}

function envoy(values: ChainSettings, name = 'next'): string {
  const { budget, callTimeout, perAttempt, retryAttempts, retryBackoff } = resolveCallSettings(values)
  const { on, codes } = envoyConditions(values)
  return fileText([
    ...headerComments('#', values),
    'route:',
    `  cluster: ${name}`,
    `  timeout: ${formatSeconds(routeTimeout(values))} # all attempts together`,
    ...(retryAttempts > 0
      ? [
          '  retry_policy:',
          `    retry_on: ${applicable(...on, codes.length > 0 && 'retriable-status-codes').join(',')}`,
          codes.length > 0 ? `    retriable_status_codes: [${codes.join(', ')}]` : undefined,
          `    num_retries: ${retryAttempts}`,
          perAttempt ? `    per_try_timeout: ${formatSeconds(callTimeout)}` : undefined,
          '    retry_back_off:',
          `      base_interval: ${formatSeconds(retryBackoff)}`,
          `      max_interval: ${formatSeconds(maxBackoff(retryBackoff))}`,
        ]
      : []),
    '---',
    '# the cluster',
    `name: ${name}`,
    'circuit_breakers:',
    '  thresholds:',
    `    - ${envoyRetryLimits[budget] ?? 'max_retries: 3'}`,
  ])
}

function istio(values: ChainSettings, name = 'next'): string {
  const { callTimeout, perAttempt, retryAttempts, retryBackoff } = resolveCallSettings(values)
  const { on, codes } = envoyConditions(values)
  return fileText([
    ...headerComments('#', values, 'Without retryOn, Istio retries neither a 500 nor a per-try timeout.'),
    'apiVersion: networking.istio.io/v1',
    'kind: VirtualService',
    'metadata:',
    `  name: ${kubernetesName(name)}`,
    'spec:',
    `  hosts: [${name}]`,
    '  http:',
    '    - route:',
    `        - destination: { host: ${name} }`,
    `      timeout: ${formatSeconds(routeTimeout(values))}`,
    '      retries:',
    `        attempts: ${retryAttempts}`,
    retryAttempts > 0 && perAttempt ? `        perTryTimeout: ${formatSeconds(callTimeout)}` : undefined,
    ...(retryAttempts > 0
      ? [`        retryOn: ${[...on, ...codes].join(',')}`, `        backoff: ${formatSeconds(retryBackoff)}`]
      : []),
  ])
}

/** resilience4j jitters symmetrically around the wait, by a factor that must be below 1. */
function resilience4jBackoff(values: ChainSettings): readonly string[] {
  const { backoff, retryBackoff } = resolveCallSettings(values)
  if (backoff === 'fixed') return [`        waitDuration: ${retryBackoff}ms`]
  const { cap, high, low } = backoffs[backoff]
  return [
    `        waitDuration: ${Math.ceil((retryBackoff * (high + low)) / 2)}ms # the mean of the first backoff`,
    '        enableExponentialBackoff: true',
    '        exponentialBackoffMultiplier: 2',
    `        exponentialMaxWaitDuration: ${Math.max(retryBackoff, Math.min(60_000, cap * retryBackoff))}ms`,
    '        enableRandomizedWait: true',
    `        randomizedWaitFactor: ${Math.min(0.99, (high - low) / (high + low)).toFixed(2)}`,
  ]
}

function resilience4j(values: ChainSettings, name = 'next'): string {
  const { callTimeout, cancels, retryAttempts } = resolveCallSettings(values)
  return fileText([
    ...headerComments(
      '#',
      values,
      'Requires resilience4j 2. Only exceptions are retried, so the client must throw on a 5xx response.',
    ),
    'resilience4j:',
    '  timelimiter:',
    '    instances:',
    `      ${name}:`,
    `        timeoutDuration: ${callTimeout}ms`,
    `        cancelRunningFuture: ${cancels}`,
    '  retry:',
    '    instances:',
    `      ${name}:`,
    `        maxAttempts: ${retryAttempts + 1}`,
    ...resilience4jBackoff(values),
  ])
}

function aws(values: ChainSettings): string {
  const { callTimeout, retryAttempts } = resolveCallSettings(values)
  return fileText([
    ...headerComments(
      '#',
      values,
      'Standard mode has a quota of 500 tokens. A retry costs 14 since the 2026 update, and 5 in older SDKs.',
    ),
    '# ~/.aws/config',
    '[default]',
    'retry_mode = standard',
    `max_attempts = ${retryAttempts + 1}`,
    `# the timeout is set in code: read_timeout=${callTimeout / 1000}`,
  ])
}

/** The retry budgets that Finagle can express. */
const finagleBudgets: Partial<Record<ChainSettings['budget'], string>> = {
  none: 'RetryBudget.Infinite',
  finagle: 'RetryBudget(ttl = 10.seconds, minRetriesPerSec = 10, percentCanRetry = 0.2)',
  sre: 'RetryBudget(ttl = 10.seconds, minRetriesPerSec = 0, percentCanRetry = 0.1)',
}

function finagle(values: ChainSettings, name = 'next'): string {
  const { budget, callTimeout, retryAttempts, retryBackoff } = resolveCallSettings(values)
  const waits = `${retryBackoff}.milliseconds, ${maxBackoff(retryBackoff)}.milliseconds`
  const exceptions = values.retryTimeouts ? 'TimeoutAndWriteExceptionsOnly' : 'WriteExceptionsOnly'
  const statuses = retriedStatuses(values).join(', ')
  return fileText([
    ...headerComments(
      '//',
      values,
      'Timed-out calls are cancelled. The deadline is sent downstream but does not shorten timeouts there.',
    ),
    'import com.twitter.conversions.DurationOps._',
    'import com.twitter.finagle.{Backoff, Http}',
    'import com.twitter.finagle.http.{Request, Response}',
    'import com.twitter.finagle.service.{RetryBudget, RetryFilter, RetryPolicy}',
    'import com.twitter.finagle.stats.DefaultStatsReceiver',
    'import com.twitter.finagle.util.DefaultTimer',
    'import com.twitter.util.{Return, Throw, Try}',
    '',
    `val budget = ${finagleBudgets[budget] ?? finagleBudgets.finagle}`,
    `val waits = Backoff.equalJittered(${waits}).take(${retryAttempts})`,
    'val policy = RetryPolicy.backoff[(Request, Try[Response])](waits) {',
    statuses ? `  case (_, Return(response)) => Set(${statuses}).contains(response.statusCode)` : undefined,
    `  case (_, Throw(error)) => RetryPolicy.${exceptions}.lift(Throw(error)).contains(true)`,
    '}',
    'val next = new RetryFilter[Request, Response](policy, DefaultTimer, DefaultStatsReceiver, budget)',
    '  .andThen(Http.client',
    `    .withRequestTimeout(${callTimeout}.milliseconds)`,
    '    .withRetryBudget(budget) // one budget for both kinds of retries',
    `    .newService("${name}:80"))`,
  ])
}

function nginx(values: ChainSettings, name = 'next'): string {
  const { callTimeout, retryAttempts, retryTimeouts } = resolveCallSettings(values)
  const conditions = applicable(
    values.retryConnect && 'error',
    retryTimeouts && 'timeout',
    ...retriedStatuses(values).map((code) => `http_${code}`),
  )
  return fileText([
    ...headerComments(
      '#',
      values,
      'Place this in the http block. proxy_read_timeout applies between two reads, not to the whole response.',
      'Each attempt needs its own server line. If you have fewer servers, repeat an address. POST is not retried.',
      'Keep max_fails=0: by default, one failure makes a server unavailable for 10 s.',
    ),
    `upstream ${name} {`,
    ...Array.from({ length: retryAttempts + 1 }, (_, index) => `  server 10.0.0.${index + 1}:8080 max_fails=0;`),
    '}',
    'server {',
    '  location / {',
    `    proxy_pass http://${name};`,
    `    proxy_read_timeout ${callTimeout}ms;`,
    `    proxy_next_upstream ${retryAttempts > 0 && conditions.length > 0 ? conditions.join(' ') : 'off'};`,
    `    proxy_next_upstream_tries ${retryAttempts + 1};`,
    `    proxy_next_upstream_timeout ${routeTimeout(values)}ms;`,
    '  }',
    '}',
  ])
}

/** Exports the timeout and retry policy of one hop. Each lab adds its own limitations. */
export const callPolicyFormats = [
  { key: 'grpc', label: 'gRPC', evidence: compared('grpc-js 1.14.7'), language: 'javascript', text: grpc },
  { key: 'envoy', label: 'Envoy', evidence: envoySchema, language: 'yaml', text: envoy },
  { key: 'istio', label: 'Istio', evidence: customResource, language: 'yaml', text: istio },
  { key: 'resilience4j', label: 'resilience4j', language: 'yaml', text: resilience4j },
  { key: 'finagle', label: 'Finagle', language: 'scala', text: finagle },
  {
    key: 'aws',
    label: 'AWS SDK',
    evidence: compared('AWS SDK for JavaScript 3.1189', `${COMPARED_ONCE} The “since 2026” profile uses its results.`),
    language: 'shell',
    text: aws,
  },
  { key: 'nginx', label: 'NGINX', evidence: compared(TESTED_NGINX), language: 'nginx', text: nginx },
] as const satisfies readonly SharedExporter<ChainSettings>[]
