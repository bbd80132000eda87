import { formatCount, formatDuration, formatNumber, pluralize } from '../../../../../base/units.ts'
import { defineField, defineSymptom, gradeValue, MINUTE, SECOND, type SymptomInputs } from '../symptom.ts'

const FAULT_AT = 5 * SECOND
/** Five times the mean latency. A shorter timeout would fail too many healthy calls. */
const MIN_TIMEOUT = 200

/** By Little's law, rate × timeout calls are in flight. Doubling that leaves threads for other work and for bursts. */
const threadsNeeded = (calls: number, timeout: number): number => Math.ceil((2 * calls * timeout) / SECOND) + 8

function chooseTimeout({ calls, timeout, threads }: SymptomInputs<'calls' | 'timeout' | 'threads'>): number {
  const fitting = [1000, 750, 500, 400, 300].find((candidate) => threadsNeeded(calls, candidate) <= threads)
  return Math.min(Math.round(timeout * SECOND), fitting ?? MIN_TIMEOUT)
}

export const slowService = defineSymptom({
  lab: 'circuit-breaker',
  fields: {
    calls: defineField('Calls to the slow service', 50, 'per second', [1, 1000], 'From one instance'),
    timeout: defineField('Call timeout', 10, 'seconds', [0.1, 60, 0.1], 'OkHttp readTimeout'),
    threads: defineField('Thread pool size', 200, 'threads', [1, 2000], 'server.tomcat.threads.max', {
      max: 28_000,
      reason: 'a client runs out of ephemeral ports before it fills a larger pool',
    }),
  },
  setUp({ calls, timeout }) {
    const callTimeout = Math.round(timeout * SECOND)
    const until = FAULT_AT + callTimeout + 25 * SECOND
    const breaker = { trip: 'rate', windowCalls: 100, minimumCalls: 100, openWait: MINUTE, countsClientErrors: false }
    return {
      params: {
        ...breaker,
        arrivalRate: calls,
        callTimeout,
        workers: Math.max(200, Math.ceil(calls / 5)),
        queueRoom: 10_000,
        connectionErrors: 0,
      },
      acts: [{ at: FAULT_AT, do: 'kill' }],
      until,
      fault: { label: 'service hangs', from: FAULT_AT, to: until },
    }
  },
  assumptions:
    'Each call in flight blocks one thread. The service responds in 40 ms on average until it hangs. ' +
    'A circuit breaker opens when half of the last 100 calls have failed.',
  chart: { probe: 'inFlight', title: 'Calls in flight' },
  metrics: { peak: ['Peak threads needed', ''], failed: ['Failed calls', ''], fallback: ['Fallback responses', ''] },
  judge: ({ peak }, { threads }) => gradeValue(peak, threads),
  criteria: 'A run fails when the calls in flight reach the thread pool size.',
  describe: ({ peak }, { threads }) => ({
    failed: `Your pool is exhausted: these calls need ${formatCount(peak, 'threads')}, and you have ${formatNumber(threads)}.`,
    fine: `The slow service blocks up to ${formatNumber(peak)} of your ${formatCount(threads, 'threads')}.`,
  }),
  threshold: { field: 'timeout', phrase: 'a timeout of # s' },
  describeShortfall(inputs) {
    const timeout = chooseTimeout(inputs)
    const needed = threadsNeeded(inputs.calls, timeout)
    if (needed <= inputs.threads) return undefined
    return `Even with a ${formatDuration(timeout)} timeout, plan for about ${needed} threads, or add instances.`
  },
  fixes(inputs) {
    const callTimeout = chooseTimeout(inputs)
    const timeout = formatDuration(callTimeout)
    const fix = {
      params: { callTimeout },
      name: `${timeout} timeout`,
      advice: `Use a timeout of ${timeout}. Calls per second times the timeout must stay well below the pool size.`,
      tradeOff: 'Slower calls fail, so check that your normal p99 latency is below the timeout.',
    }
    const note = 'TimeLimiter applies only to asynchronous calls. Set the same timeout in a blocking HTTP client.'
    return { resilience4j: { ...fix, note }, polly: fix, opossum: fix }
  },
  otherSystems: (inputs) => ({
    OkHttp: `Set callTimeout(Duration.ofMillis(${chooseTimeout(inputs)})). readTimeout limits only each individual read.`,
  }),
  pitfall: 'A circuit breaker alone does not help, because it records no failure until the first call times out.',
})

export const retryStorm = defineSymptom({
  lab: 'cascading-timeouts',
  fields: {
    load: defineField('Normal utilization', 60, '%', [5, 95], '', {
      max: 99,
      reason: 'a service without spare capacity never recovers',
    }),
    retries: defineField('Retries per call', 2, 'retries', [0, 5], 'Envoy num_retries, or maxAttempts minus 1'),
    outage: defineField('Outage duration', 30, 'seconds', [1, 120]),
  },
  setUp({ load, retries, outage }) {
    const restoredAt = FAULT_AT + outage * SECOND
    return {
      params: {
        depth: 2,
        arrivalRate: load,
        workers: 4,
        serviceTime: 40,
        holdsWorker: false,
        callTimeout: SECOND,
        retryAttempts: retries,
      },
      acts: [
        { at: FAULT_AT, do: 'stop' },
        { at: restoredAt, do: 'start' },
      ],
      until: restoredAt + MINUTE,
      fault: { label: 'outage', from: FAULT_AT, to: restoredAt },
    }
  },
  assumptions:
    'Service A, whose own caller waits 10 s, calls a service that handles 100 calls per second. ' +
    'Each attempt times out after 1 s. ' +
    'Calls queue during the outage, and the service processes them even after the caller has timed out.',
  chart: { probe: 'failed', title: 'Failed requests per second', isHarm: true },
  metrics: {
    answered: ['Succeeded', ''],
    failed: ['Failed', ''],
    recovery: ['Recovery time', 'ms'],
    forNobody: ['Wasted work, last 10 s', 'share'],
  },
  judge: ({ recovery, forNobody }) => (forNobody > 0.95 ? 'failed' : gradeValue(recovery, 15 * SECOND, MINUTE)),
  criteria:
    'A run passes if 95% of requests succeed again within 15 s. It fails if the service is down after a minute.',
  describe({ recovery, forNobody }) {
    const state = recovery < MINUTE ? 'has failed again' : 'is still down'
    const outcome = forNobody >= 0.5 ? `${state}: it is busy with abandoned requests` : 'has not recovered'
    return {
      failed: `A minute after the outage, the service ${outcome}.`,
      caution: `Recovery is slow: it takes ${formatDuration(recovery)} after the outage ends.`,
      fine: `The service recovers ${recovery > 0 ? `${formatDuration(recovery)} after` : 'as soon as'} the outage ends.`,
    }
  },
  threshold: { field: 'load', phrase: 'a utilization of #%' },
  fixes({ retries }) {
    const fix =
      retries > 0
        ? {
            name: 'Budget and cancellation',
            advice: 'Limit retries with a retry budget, and cancel each call when its caller times out.',
            tradeOff: 'While the budget is exhausted, calls fail even if a retry would have succeeded.',
          }
        : {
            name: 'Cancellation',
            advice: 'Without retries, only the backlog delays recovery. Cancel each call when its caller times out.',
            tradeOff: 'Handlers must be safe to stop partway through.',
            replaces: false as const,
          }
    const note =
      'The client only signals cancellation. Your service must detect it and drop the call, even from its queue.'
    const paramsWith = (budget: string) => ({ cancels: true, ...(retries > 0 && { budget }) })
    const grpc = { ...paramsWith('grpc'), retryTimeouts: false, retryAttempts: Math.min(4, retries) }
    return {
      envoy: { ...fix, note, params: paramsWith('envoy') },
      grpc: {
        ...fix,
        note: `${note} gRPC makes at most 5 attempts and never retries after the deadline.`,
        params: grpc,
      },
      finagle: { ...fix, note, params: paramsWith('finagle') },
    }
  },
  otherSystems: ({ retries }) =>
    retries > 0
      ? {
          resilience4j: 'It has no retry budget. Lower maxAttempts, and add timeouts to ignoreExceptions.',
          NGINX:
            'It has no retry budget. Remove timeout from proxy_next_upstream, and set proxy_next_upstream_tries 2.',
        }
      : {},
  pitfall: 'Limiting retries alone leaves the backlog of abandoned calls, which the service must still process.',
})

const readTimeout = (compute: number): number => Math.max(10, Math.ceil((2 * compute) / SECOND)) * SECOND

export const cacheStampede = defineSymptom({
  lab: 'thundering-herd',
  fields: {
    reads: defineField('Reads of the hot key', 1000, 'per second', [1, 20_000]),
    compute: defineField('Recompute time', 200, 'ms', [20, 5000, 10]),
    queries: defineField('Database concurrency', 50, 'queries', [1, 200], 'CPU cores, or HikariCP maximumPoolSize'),
  },
  setUp: ({ reads, compute, queries }) => ({
    params: {
      clients: reads,
      readEvery: SECOND,
      recomputeTime: compute,
      cores: queries,
      ttl: Math.max(MINUTE, 2 * readTimeout(compute)),
      patience: readTimeout(compute),
    },
    acts: [{ at: SECOND, do: 'expire' }],
    until: readTimeout(compute) + 2 * SECOND,
  }),
  assumptions:
    'The key expires 1 s into the run, and every cache miss queries the database. ' +
    'There are 20 application servers. Queries share the database equally, and reads time out after 10 s ' +
    'or twice the recompute time, whichever is longer.',
  chart: { probe: 'running', title: 'Concurrent database queries' },
  metrics: {
    queries: ['Queries', ''],
    slowest: ['Maximum read latency', 'ms'],
    failed: ['Failed reads', ''],
    stale: ['Stale reads', ''],
  },
  judge: ({ slowest, failed }, { compute }) => (failed > 0 ? 'failed' : gradeValue(slowest / compute, 2, 5)),
  criteria:
    'A run passes if every read takes less than twice the recompute time. It fails at five times, or on a timeout.',
  describe: ({ failed, queries, slowest }, { compute }) => ({
    failed:
      `One expiry causes ${formatNumber(queries)} identical queries, and ` +
      (failed > 0
        ? `${formatCount(failed, 'reads')} ${pluralize(failed, 'fails', 'fail')}.`
        : `reads wait up to ${formatDuration(slowest)}.`),
    caution: `The database slows briefly: reads take up to ${formatDuration(slowest)} instead of ${formatDuration(compute)}.`,
    fine: `The database absorbs the misses. The slowest read takes ${formatDuration(slowest)}.`,
  }),
  threshold: { field: 'compute', phrase: 'a recompute time of # ms' },
  fixes({ compute }) {
    const revalidate = {
      params: { scope: 'shared', grace: readTimeout(compute), background: true },
      name: 'Stale while revalidate',
      advice: 'Refresh the value once in the background, and serve the stale value until the refresh finishes.',
      tradeOff: 'Readers receive an expired value during the refresh.',
    }
    const coalesce = {
      name: 'Request coalescing',
      advice: 'Let one reader recompute the value while the others wait for its result.',
      tradeOff: 'Readers still wait for the recomputation after each expiry.',
      replaces: false as const,
    }
    const note = 'Requests are coalesced per process, so each server still sends one query.'
    return {
      nginx: revalidate,
      varnish: revalidate,
      caffeine: { ...revalidate, note, params: { ...revalidate.params, scope: 'process', cacheIn: 'server' } },
      redis: { ...coalesce, params: { scope: 'shared', followers: 'polling' } },
      singleflight: { ...coalesce, note, params: { scope: 'process' } },
    }
  },
  otherSystems: ({ compute }) => ({
    CDN:
      `Add stale-while-revalidate=${readTimeout(compute) / SECOND} to Cache-Control. ` +
      'The header does not coalesce requests, so check that your CDN does.',
  }),
  pitfall:
    'A longer TTL only makes stampedes rarer. In NGINX, proxy_cache_lock alone does not protect an expired entry.',
})
