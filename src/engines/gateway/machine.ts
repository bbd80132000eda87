import { defineMachine } from '../../machine/machine.ts'

/** A backend's state as seen by the gateway's passive health check, which may differ from its actual health. */
export const backendMachine = defineMachine({
  title: 'Backend state at the gateway',
  rows: { folded: ['used passedOver', '. onTrial'] },
  initial: 'used',
  states: {
    used: {
      label: 'Available',
      description:
        'The load balancer may select this backend, whether or not it is healthy. ' +
        'A circuit breaker calls this state Closed.',
      tone: 'fine',
    },
    passedOver: {
      label: 'Ejected',
      description: 'The backend receives no requests. A circuit breaker calls this state Open.',
      tone: 'failed',
    },
    onTrial: {
      label: 'Probing',
      description:
        'One request at a time tests whether the backend has recovered. A circuit breaker calls this state Half-open.',
      tone: 'caution',
    },
    usedAnyway: {
      label: 'Panic mode',
      description: 'The backend is ejected but still receives traffic because too few others are available.',
      tone: 'suspect',
    },
  },
  each: { numbers: ['backend'] },
  edges: {
    barred: {
      hasProgress: true,
      from: 'used',
      to: 'passedOver',
      label: 'if it fails',
      description: 'The backend reached the failure threshold.',
      numbers: ['backend', 'threshold'],
      rule: 'failures ≥ {threshold}',
      message: 'Backend {backend} was ejected: it reached the failure threshold of {threshold}',
      tone: 'failed',
    },
    trial: {
      hasProgress: true,
      from: 'passedOver',
      to: 'onTrial',
      label: 'timeout',
      description: 'The recovery timeout expired. The next request routed to this backend is a probe.',
      message: 'The gateway began to probe backend {backend}',
      tone: 'caution',
    },
    recovers: {
      hasProgress: true,
      from: 'onTrial',
      to: 'used',
      label: 'if probes pass',
      description: 'Enough probes succeeded, or the health check type was changed.',
      message: 'Backend {backend} became available again',
      tone: 'fine',
    },
    failsTrial: {
      from: 'onTrial',
      to: 'passedOver',
      label: 'if probe fails',
      description: 'The recovery timeout restarts. A circuit breaker doubles it.',
      message: 'A probe of backend {backend} failed',
      tone: 'failed',
      reason: 'Its probe failed, so it gets no traffic for another recovery timeout.',
    },
    returns: {
      hasProgress: true,
      from: 'passedOver',
      to: 'used',
      label: 'ejection ends',
      description:
        'A periodic sweep ends the ejection without probing. ' +
        'Changing the health check type also restores every backend.',
      message: 'Backend {backend} returned to the pool without a probe',
      tone: 'fine',
    },
    panics: {
      from: 'passedOver',
      to: 'usedAnyway',
      label: 'too few left',
      description:
        'The percentage of available backends is below the panic threshold, so all backends receive traffic.',
      message: 'Panic mode began, and sent traffic to the ejected backend {backend}',
      tone: 'suspect',
    },
    calms: {
      from: 'usedAnyway',
      to: 'passedOver',
      label: 'panic ends',
      description: 'Panic mode has ended for this backend.',
      message: 'Panic mode ended for backend {backend}',
      reason: 'Panic mode no longer applies to it.',
    },
  },
})

export type BackendState = typeof backendMachine.initial
export type BackendEdge = (typeof backendMachine.partNames)[number]
