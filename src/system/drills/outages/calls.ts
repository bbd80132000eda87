import type { Pattern } from './pattern.ts'

// Outages in which a caller's pool, timeout, retry or breaker does too little or too much.

export const callPatterns: readonly Pattern[] = [
  {
    name: 'pools.size',
    outage: 'exhaustedPool',
    topic: 'pools',
    dependency: 'database',
    // The slowdown needs 32 connections. Two pools of HikariCP's default size have 20.
    design: ({ dependency, time }) => ({
      service: { pools: { [dependency]: { size: 20 } } },
      dependency: { serviceTime: time(200), maxConnections: 100 },
      triggers: [{ for: '30s', service: dependency, slow: 8 }],
      flaw: { part: 'service', set: { [`pools.${dependency}.size`]: 10 } },
    }),
    effect:
      'has a connection pool that is too small for the calls now in progress, so its requests wait for a connection',
    hints: [
      'Look for a service whose requests wait for a call, while the called service has idle workers.',
      'A caller needs a connection for each call in progress, which is the rate times the latency.',
    ],
  },
  {
    name: 'oversizedPools',
    outage: 'exhaustedPool',
    topic: 'pools',
    dependency: 'database',
    design: ({ dependency, service }) => ({
      service: {
        replicas: 5,
        startupTime: '5s',
        preStop: '25s',
        terminationGracePeriod: '60s',
        rollingUpdate: { maxSurge: '100%', maxUnavailable: 0 },
        pools: { [dependency]: { size: 10, timeout: '1s' } },
      },
      dependency: { maxConnections: 100 },
      triggers: [{ service, deploy: true }],
      flaw: { part: 'service', set: { [`pools.${dependency}.size`]: 20 } },
    }),
    effect: 'fills the database’s connection limit with idle connections, so the pools of its new replicas stay empty',
    secondFlaw: {
      part: 'service',
      set: { preStop: '50s' },
      effect: 'also has a long preStop sleep, during which the old replicas keep their connections',
    },
    hints: [
      'A database refuses connections although it is almost idle. Look at who holds them.',
      'During a release, the pools of the old and the new replicas together must fit within the connection limit.',
    ],
  },
  {
    name: 'timeout',
    topic: 'timeouts',
    dependency: 'database',
    design: ({ dependency }) => ({
      dependency: { serviceTime: '250ms' },
      triggers: [{ for: '30s', service: dependency, slow: 6 }],
      flaw: { part: 'call', set: { timeout: '1s' } },
    }),
    effect: 'has a timeout that is too short for the slower responses, so it abandons calls that would have succeeded',
    secondFlaw: {
      part: 'inbound',
      set: { timeout: '1200ms' },
      effect: 'has a timeout just above that one, so it would abandon the slower responses too',
    },
    hints: [
      'Compare each affected call’s timeout with the time that its responses take.',
      'A timeout must be longer than a slow success, and shorter than the time that the caller has left.',
    ],
  },
  {
    name: 'longTimeout',
    topic: 'timeouts',
    dependency: 'extra',
    design: ({ dependency, service }) => ({
      call: { timeout: '1s' },
      triggers: [{ for: '30s', service, cut: dependency }],
      flaw: { part: 'call', set: { timeout: '10s' } },
    }),
    effect: 'waits so long for a response that the request misses its own timeout, although the call is optional',
    hints: [
      'Compare each affected call’s timeout with the time that its caller has.',
      'A request can do without an optional call only if it stops waiting in time.',
    ],
  },
  {
    name: 'retry',
    topic: 'retries',
    dependency: 'service',
    design: ({ dependency }) => ({
      call: { timeout: '1s', retry: { attempts: 3, backoff: '50ms', jitter: 'full' } },
      triggers: [{ for: '50s', service: dependency, errors: '25%' }],
      flaw: { part: 'call', set: { retry: null } },
    }),
    effect: 'is not retried, so each failed attempt fails the whole request',
    hints: [
      'Only some attempts fail. Look at what happens to an attempt after it has failed.',
      'Another attempt would often succeed. Make sure that failed attempts get one.',
    ],
  },
  {
    name: 'outlierDetection.maxEjectionPercent',
    topic: 'breakers',
    dependency: 'service',
    design: ({ dependency }) => ({
      call: { outlierDetection: { maxEjectionPercent: '50%' } },
      dependency: { replicas: 3 },
      triggers: [{ for: '50s', service: dependency, errors: '100%', replicas: 1 }],
      flaw: { part: 'call', set: { 'outlierDetection.maxEjectionPercent': '10%' } },
    }),
    effect: 'may eject only 10% of three replicas, which is none, so the faulty one keeps its share of the calls',
    hints: [
      'A steady third of the calls to one service fail. Look at how its caller selects a replica.',
      'Outlier detection stops calling a faulty replica, provided that its limit allows one ejection.',
    ],
  },
  {
    name: 'missingBreaker',
    topic: 'breakers',
    dependency: 'extra',
    design: ({ dependency, service, time }) => ({
      service: { workers: 12 },
      call: { timeout: '2s', breaker: { profile: 'gobreaker', openWait: '10s' } },
      dependency: { serviceTime: time(300) },
      triggers: [{ for: '40s', service, cut: dependency }],
      flaw: { part: 'call', set: { breaker: null } },
    }),
    effect: 'has no circuit breaker, so every request holds a worker until this optional call times out',
    hints: [
      'Look for a service whose workers are all busy, and at what they wait for.',
      'Once many calls in a row have failed, the next ones should fail without waiting.',
    ],
  },
  {
    name: 'breaker.openWait',
    topic: 'breakers',
    dependency: 'service',
    // Without any breaker, a dependency that hangs leaves a queue that the few workers are slow to drain.
    design: ({ dependency, time }) => ({
      service: { workers: 4 },
      dependency: { serviceTime: time(250) },
      call: { breaker: { profile: 'gobreaker', openWait: '10s' } },
      triggers: [{ for: '4s', service: dependency, errors: '100%' }],
      flaw: { part: 'call', set: { 'breaker.openWait': '60s' } },
    }),
    effect: 'has a circuit breaker that stays open for a minute, long after the called service has recovered',
    secondFlaw: {
      part: 'inbound',
      set: { breaker: { profile: 'gobreaker', openWait: '60s' } },
      effect: 'has such a breaker too, which counts those rejections as failures and opens as well',
    },
    hints: [
      'Far more calls fail than the called service gets wrong. Look for attempts that are not sent at all.',
      'An open breaker learns of a recovery only when it lets a trial call through.',
    ],
  },
  {
    name: 'maxDeliveries',
    topic: 'queues',
    dependency: 'service',
    isQueued: true,
    design: ({ dependency }) => ({
      inbound: { visibilityTimeout: '5s', maxDeliveries: 5 },
      triggers: [{ for: '40s', service: dependency, errors: '30%' }],
      flaw: { part: 'inbound', set: { maxDeliveries: 1 } },
    }),
    effect: 'allows too few deliveries, so it dead-letters messages that another attempt would have processed',
    hints: [
      'Look at what happens to a message whose processing fails.',
      'Most of these messages would succeed at a later attempt.',
    ],
  },
]
