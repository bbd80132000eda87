import { durationParam, group, numberParam, ratioParam, toggle } from '../../../contract/declare.ts'

/** Request load and service capacity settings. */
export const loadParams = group('load', {
  arrivalRate: numberParam(30, '/s', 'Request rate', 'User requests per second across all three services.', {
    min: 0,
    max: 500,
    scale: 'log',
  }),
  replicas: numberParam(
    3,
    '',
    'Pods per service',
    'Number of identical instances behind each load balancer. Changing it restarts the run.',
    {
      min: 1,
      max: 8,
      restarts: true,
      limits: { max: 500, reason: 'every check and probe of three services is simulated individually' },
    },
  ),
  cacheHits: ratioParam(
    0.6,
    'Cache hit rate',
    'Percentage of requests served from the cache. ' +
      'The rest need the database, as do all requests while the cache is down.',
    { step: 0.05 },
  ),
  needsApi: ratioParam(0.2, 'Requests using the API', 'Percentage of requests that also call the API.', { step: 0.05 }),
  patience: durationParam(2000, 'Request timeout', 'A request fails if it gets no response within this time.', {
    min: 100,
    max: 30_000,
    step: 100,
  }),
  serviceTime: durationParam(
    30,
    'Service time',
    'Mean processing time per request on a pod, exponentially distributed.',
    { min: 1, max: 1000, advanced: true },
  ),
  sharedThreads: toggle(
    false,
    'Probes share request threads',
    'Probes time out on a pod at its concurrency limit. When off, they have threads of their own.',
    { advanced: true },
  ),
  capacity: numberParam(
    40,
    'requests',
    'Concurrency limit',
    'Maximum concurrent requests per pod. Further requests are rejected with 503.',
    { min: 1, max: 500, scale: 'log', advanced: true },
  ),
})
