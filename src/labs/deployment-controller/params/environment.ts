import { above, durationParam, group, numberParam, ratioParam, toggle } from '../../../contract/declare.ts'
import { loadParams } from '../../../contract/groups.ts'
import { errorRateScale, podCount, retainedRange, secondsRange } from './ranges.ts'

// Requests are aggregated per second, so the arrival process is not configurable.
const { arrivals: _, ...load } = loadParams(100)

const SLIDER_REPLICAS = 50

/** The autoscaler's `maxReplicas`. */
export const maxAutoscaledReplicas = (replicas: number): number =>
  replicas <= SLIDER_REPLICAS ? SLIDER_REPLICAS : Math.min(podCount.max, 5 * replicas)

/** A property of the cluster, but listed with the termination settings that must outlast it. */
export const endpointParams = group('mechanism', {
  endpointLag: durationParam(
    0,
    'Endpoint removal lag',
    'How long the load balancer keeps routing to a pod that was deleted or has crashed. Requests that arrive ' +
      'after its process has stopped get a 502.',
    secondsRange(0, 120),
  ),
})

/** Load and fault parameters. */
export const environmentParams = {
  ...load,
  ...group('load', {
    replicas: numberParam(10, '', 'Replicas', 'Desired number of available pods.', {
      min: 1,
      max: SLIDER_REPLICAS,
      limits: podCount,
    }),
    capacity: numberParam(
      20,
      '/s',
      'Pod capacity',
      'Request rate that one pod can serve. Excess requests are rejected.',
      {
        min: 1,
        max: 500,
        advanced: true,
      },
    ),
    releaseGap: durationParam(
      0,
      'Time between releases',
      'A pipeline releases a new version 2 this long after each promotion or rollback. A promoted version becomes version 1.',
      { ...secondsRange(0, 600), valueNames: { 0: 'Manual' }, advanced: true },
    ),
    countsRejections: toggle(
      false,
      'Rejections count as errors',
      'Metrics come from the proxy instead of the pods, so the analysis also sees rejected requests.',
      { advanced: true },
    ),
    autoscaler: toggle(
      false,
      'Autoscaler',
      'An HPA adds replicas to keep pods at 60% of capacity. It stops at 50 replicas, or at five times a larger replica count.',
      {
        advanced: true,
      },
    ),
  }),
  ...group('faults', {
    newErrors: ratioParam(
      0.005,
      'Version 2 error rate',
      'The true error rate. The controller sees only samples of it.',
      errorRateScale,
    ),
    leakAfter: durationParam(
      0,
      'Delayed fault onset',
      'Time after the release at which version 2 degrades, as with a memory leak. 0 disables the fault.',
      { ...secondsRange(0, 1800), valueNames: { 0: 'Never' } },
    ),
    leakTo: ratioParam(0.2, 'Error rate after onset', 'Error rate of version 2 once the delayed fault has started.', {
      shownWhen: above('leakAfter'),
    }),
    neverReady: toggle(false, 'Version 2 never becomes ready', 'New pods of version 2 fail their readiness probe.'),
  }),
  ...group(
    'faults',
    {
      oldErrors: ratioParam(0.005, 'Version 1 error rate', 'The true error rate of the old version.', errorRateScale),
      slowdown: numberParam(
        1,
        'x',
        'Response time of version 2',
        'Response time of version 2 as a multiple of version 1’s.',
        {
          min: 1,
          max: 9,
          step: 0.1,
        },
      ),
      crashAfter: durationParam(
        0,
        'Version 2 crashes after',
        'Serving time until a pod crashes. It restarts with exponential back-off. 0 disables crashes.',
        { ...secondsRange(0, 600), valueNames: { 0: 'Never' } },
      ),
      surprise: toggle(
        false,
        'Random release quality',
        'Picks version 2 at random: healthy, 7% errors, or a delayed leak that causes 10% errors.',
      ),
      metricsLate: durationParam(
        0,
        'Metrics delay',
        'Time until a response appears in the metrics.',
        retainedRange(0, 120),
      ),
      scrapeInterval: durationParam(
        0,
        'Scrape interval',
        'Time between Prometheus scrapes (scrape_interval). A query window needs two scrapes. 0 makes metrics continuous.',
        retainedRange(0, 120),
      ),
      missing: ratioParam(0, 'Query failure rate', 'Percentage of metrics queries that fail.'),
      startUp: durationParam(15_000, 'Startup time', 'Mean time until a new pod is ready.', secondsRange(1, 300)),
      startUpSpread: ratioParam(
        0.3,
        'Startup time variation',
        'How far a pod’s startup time can deviate from the mean.',
        { max: 0.9 },
      ),
    },
    { advanced: true },
  ),
}
