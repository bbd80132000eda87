import type { System } from './topic.ts'

/** Proxies, gateways and HTTP caches. */
export const proxies: readonly System[] = [
  {
    names: 'nginx, ingress',
    messages: {
      'api-gateway': `no live upstreams, upstream server temporarily disabled, connect failed connecting upstream,
        upstream prematurely closed connection, reset peer upstream, bad gateway`,
      'cascading-timeouts': 'upstream timed out, upstream timed out reading response header, 499 client|nginx|status',
      'rate-limiting':
        'limiting requests|connections zone, limiting requests excess, delaying request excess, limit_conn',
      'thundering-herd': 'cache lock timeout',
      'why/slow-service': 'worker_connections not enough',
    },
    alerts: { 'api-gateway': 'HighHttp5xxErrorRate', 'cascading-timeouts': 'NginxLatencyHigh' },
    keys: {
      'cascading-timeouts/callTimeout': 'proxy_read_timeout, grpc_read_timeout',
      'cascading-timeouts/totalTimeout': 'proxy_next_upstream_timeout',
      'api-gateway/retryOn': 'proxy_next_upstream',
      'api-gateway/maxConnectionAge': 'max_connection_age_ms, max_connection_duration',
      'api-gateway/balance': 'least_conn',
      'api-gateway/maxFails': 'max_fails',
      'api-gateway/failTimeout': 'fail_timeout',
      'rate-limiting/refill': 'limit_req_zone, limit-rps',
      'rate-limiting/capacity': 'limit-burst-multiplier',
      'thundering-herd/scope': 'proxy_cache_lock, fastcgi_cache_lock',
      'thundering-herd/ttl': 'proxy_cache_valid',
      'thundering-herd/grace': 'proxy_cache_use_stale',
      'thundering-herd/background': 'proxy_cache_background_update',
    },
  },
  {
    names: 'Envoy, Istio',
    messages: {
      'api-gateway': `upstream connect error, disconnect reset before headers, 503 UH|UF|UC, jwt expired|missing|verification`,
      'circuit-breaker': 'reset reason overflow before headers, upstream overflow, 503 UO, x-envoy-overloaded',
      'cascading-timeouts': 'upstream request|response timeout, 504 UT, URX, retry limit exceeded, upstream_rq_timeout',
      'rate-limiting': 'local_rate_limited, OVER_LIMIT',
      backpressure: 'overload manager, envoy overloaded',
    },
    alerts: {
      'circuit-breaker': 'pending_overflow, cx_overflow',
      'api-gateway': 'ejections_active, lb_healthy_panic, panic mode, upstream errors, envoy error rate',
    },
    keys: {
      'api-gateway/errorsInRow': 'consecutive5xxErrors, consecutiveGatewayErrors, consecutive_gateway_failure',
      'cascading-timeouts/budget': 'retry_budget, max_retries',
      'rate-limiting/refill': 'tokens_per_fill, fill_interval',
      'rate-limiting/limit': 'requests_per_unit',
    },
  },
  {
    names: 'Kong, HAProxy',
    messages: {
      'api-gateway': 'failure peer ring balancer, no server available, invalid response upstream',
      'health-checks': 'server down layer4|layer7, unhealthy increment',
      'rate-limiting': 'API rate limit exceeded',
    },
  },
  {
    names: 'Varnish, Caffeine, memcached, Rails, CDN',
    messages: {
      'thundering-herd': 'waiting list, hit miss|pass varnish, busy_sleep, grace mode|stale, backend fetch failed',
    },
    keys: {
      'thundering-herd/ttl': 'beresp.ttl, expireAfterWrite, default_ttl',
      'thundering-herd/grace': 'beresp.grace, default_grace, race_condition_ttl',
      'thundering-herd/staleIfError': 'stale-if-error',
    },
  },
]
