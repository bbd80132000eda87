import type { System } from './topic.ts'

/** Client, resilience and streaming libraries. */
export const libraries: readonly System[] = [
  {
    names: 'resilience4j, Hystrix, Polly, opossum, gobreaker',
    messages: {
      'circuit-breaker': `CallNotPermitted, not permit further calls, BrokenCircuitException, short circuited, EOPENBREAKER,
        HystrixRuntimeException, ErrOpenState`,
      'rate-limiting': 'RequestNotPermitted, RateLimiter not permit further calls',
      'why/slow-service': 'BulkheadFullException, bulkhead full not permit further calls, not queued execution',
      'cascading-timeouts': 'TimeLimiter, TimeoutRejectedException, MaxRetriesExceeded',
    },
    keys: {
      'circuit-breaker/openWait': 'BreakDuration, durationOfBreak, resetTimeout, sleepWindowInMilliseconds',
      'circuit-breaker/failureRateToOpen': 'FailureRatio, errorThresholdPercentage',
      'circuit-breaker/minimumCalls': 'MinimumThroughput, volumeThreshold, requestVolumeThreshold',
      'circuit-breaker/windowTime': 'rollingCountTimeout',
      'circuit-breaker/trip': 'ReadyToTrip',
      'circuit-breaker/callTimeout': 'timeoutInMilliseconds',
      'rate-limiting/limit': 'limitForPeriod',
      'rate-limiting/window': 'limitRefreshPeriod, windowMs',
      'cascading-timeouts/retryAttempts': 'maxAttempts, MaxRetryAttempts',
    },
  },
  {
    names: 'gRPC, Finagle',
    messages: {
      'cascading-timeouts': 'context deadline exceeded, timeout exceeded awaiting headers, RequestTimeoutException',
      'rate-limiting': 'RESOURCE_EXHAUSTED',
    },
    keys: {
      'cascading-timeouts/budget': 'retryThrottling, tokenRatio',
      'cascading-timeouts/hedgeAfter': 'hedgingPolicy',
    },
  },
  {
    names: 'Tomcat, HikariCP, JDBC',
    messages: {
      'why/slow-service': `connection not available request timed out, HikariPool, RejectedExecutionException, max_children,
        timeout waiting connection pool, QueuePool limit, maxThreads`,
    },
  },
  {
    names: 'Redis, Redisson, ShedLock, Curator',
    messages: {
      'distributed-lock': `Redisson lock, attempt unlock not locked current thread, LockNotOwnedError, LockError, tryLock,
        not achieve quorum retry window, exceeded attempts lock resource, requested lease not found`,
    },
    keys: { 'distributed-lock/ttl': 'lockAtMostFor, defaultLockAtMostFor, leaseTime, lockWatchdogTimeout' },
  },
  {
    names: 'Reactor, RxJava, Netty, Node.js',
    messages: {
      backpressure: `MissingBackpressureException, OverflowException, not emit lack requests, receiver overrun,
        channel not writable, channel writability, stream drain, zero window`,
    },
    keys: {
      'backpressure/high': 'writeBufferHighWaterMark',
      'backpressure/prefetch': 'limitRate, prefetch_count, basic.qos',
    },
  },
]
