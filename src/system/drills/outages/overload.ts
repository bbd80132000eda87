import type { Pattern } from './pattern.ts'

// Outages in which extra work keeps a service overloaded, usually long after the trigger has ended.

const budgetedRetry = { attempts: 3, backoff: '100ms', jitter: 'full', budget: '10%' }

export const overloadPatterns: readonly Pattern[] = [
  {
    name: 'unbudgetedRetries',
    outage: 'retryStorm',
    topic: 'retries',
    dependency: 'database',
    // The database can serve 2.5 times its usual load, and three attempts exceed that.
    design: ({ dependency, time }) => ({
      inbound: { retry: budgetedRetry },
      call: { timeout: '500ms', retry: budgetedRetry },
      dependency: { workers: 4, queue: 500, serviceTime: time(80) },
      triggers: [
        { for: '5s', spike: 4 },
        { for: '8s', service: dependency, slow: 10 },
      ],
      flaw: { part: 'call', set: { 'retry.budget': null } },
    }),
    effect: 'retries every timeout without a budget, and the retries alone keep the database overloaded',
    secondFlaw: {
      part: 'inbound',
      set: { 'retry.budget': null },
      effect: 'also retries without a budget, so the attempts of the two layers multiply',
    },
    hints: [
      'One service receives far more requests than the clients send. Find the calls on which the rate grows.',
      'Retries hide occasional errors, but they must not multiply the load when every attempt fails.',
    ],
  },
  {
    name: 'uncoalescedMisses',
    outage: 'cacheStampede',
    topic: 'caches',
    dependency: 'database',
    design: ({ dependency, service }) => ({
      call: { timeout: '3s', cache: { ttl: '60m', keys: 3, warm: true, coalesce: true } },
      dependency: { workers: 100, queue: 100, cores: 2, serviceTime: '700ms', variation: 0.1 },
      triggers: [{ service, flush: dependency }],
      flaw: { part: 'call', set: { 'cache.coalesce': false } },
    }),
    effect: 'sends a query for every miss of the same few keys, so none finishes in time to refill the cache',
    secondFlaw: {
      part: 'call',
      set: { timeout: '1s' },
      effect: 'also has a timeout that suits one query at a time, and expires when all keys are fetched together',
    },
    hints: [
      'Compare the number of queries in progress with the number of distinct keys that they fetch.',
      'One query for each key would refill the cache, provided that its response arrives before the timeout.',
    ],
  },
  {
    name: 'unprotectedOrigin',
    outage: 'cacheStampede',
    topic: 'caches',
    dependency: 'service',
    // The dependency can serve half of the reads.
    design: ({ dependency, rate, service, time }) => ({
      call: { timeout: '1s', cache: { ttl: '5m', keys: 20 * rate, warm: true } },
      dependency: { replicas: 1, workers: 4, queue: 200, serviceTime: time(400), loadShedding: { target: '300ms' } },
      triggers: [{ service, flush: dependency }],
      flaw: { part: 'dependency', set: { loadShedding: null } },
    }),
    effect: 'queues the misses for longer than its caller waits, so no response is cached and the load never falls',
    hints: [
      'One service is fully busy, yet its caller gets no responses. Compare its queueing time with the timeout.',
      'Each timely response refills one key. Admit only the requests that can still be served in time.',
    ],
  },
  {
    name: 'cache.ttl',
    topic: 'caches',
    dependency: 'database',
    design: ({ dependency, time }) => ({
      call: { cache: { ttl: '60s', keys: 100, warm: true } },
      dependency: { workers: 4, serviceTime: time(100) },
      triggers: [{ for: '30s', service: dependency, slow: 6 }],
      flaw: { part: 'call', set: { 'cache.ttl': '1s' } },
    }),
    effect: 'caches responses so briefly that most reads reach the called service, which cannot keep up',
    hints: [
      'One service gets more requests than it can serve. Look at what should have kept them away.',
      'The longer an entry stays in a cache, the fewer reads reach the service behind it.',
    ],
  },
  {
    name: 'visibilityTimeout',
    outage: 'redeliveryBacklog',
    topic: 'queues',
    dependency: 'database',
    isQueued: true,
    // With every worker busy, a job waits about 8 s. The database can process each message once, but not twice.
    design: ({ dependency, inbound, rate, time }) => ({
      inbound: { visibilityTimeout: '30s' },
      service: { replicas: 4, workers: 3 * rate },
      call: { timeout: '30s' },
      dependency: { workers: 4, serviceTime: time(130) },
      triggers: [
        { queue: inbound, burst: 15 * rate },
        { for: '20s', service: dependency, slow: 5 },
      ],
      flaw: { part: 'inbound', set: { visibilityTimeout: '5s' } },
    }),
    effect: 'redelivers messages that are still in progress, and the duplicates add to its consumer’s load',
    secondFlaw: {
      part: 'call',
      set: { timeout: '5s' },
      effect: 'also abandons queries that the database still runs, so their messages fail and return to the queue',
    },
    hints: [
      'The consumer processes more messages than are published. Compare the duration of a job with the time that it is given.',
      'A job must end before its timeouts even when every worker is busy. Allow more time, or run fewer jobs at once.',
    ],
  },
  {
    name: 'missingRateLimit',
    topic: 'rateLimits',
    dependency: 'database',
    design: ({ rate, time }) => ({
      inbound: { timeout: '2s' },
      service: { workers: 4, serviceTime: time(220), rateLimit: { rate: Math.round(1.4 * rate) } },
      call: { timeout: '1s' },
      dependency: { serviceTime: time(40) },
      triggers: [{ for: '15s', spike: 3 }],
      flaw: { part: 'service', set: { rateLimit: null } },
    }),
    effect: 'admits more than it can serve, and then works through a queue of requests whose callers have given up',
    secondFlaw: {
      part: 'inbound',
      set: { retry: { attempts: 2 } },
      effect: 'retries each timeout, which adds requests faster than that queue drains',
    },
    hints: [
      'The traffic is back to normal. Look for a service that is still busy with old requests.',
      'Rejecting the excess at once loses less than serving every request too late.',
    ],
  },
  {
    name: 'rateLimit.rate',
    topic: 'rateLimits',
    dependency: 'database',
    design: ({ rate, time }) => ({
      service: { workers: 8, serviceTime: time(160), rateLimit: { rate: Math.round(3.5 * rate) } },
      dependency: { serviceTime: time(40) },
      triggers: [{ for: '30s', spike: 3 }],
      flaw: { part: 'service', set: { 'rateLimit.rate': Math.round(1.5 * rate) } },
    }),
    effect: 'has a rate limit far below its capacity, so it rejects requests that it could serve',
    hints: [
      'Look for a service that rejects requests while it has idle workers.',
      'A limit should protect a service at its capacity, which is its workers divided by its latency.',
    ],
  },
]
