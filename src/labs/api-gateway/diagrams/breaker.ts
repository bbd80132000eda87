import type { BackendEdge } from '../../../engines/gateway/machine.ts'
import { defineMachine } from '../../../machine/machine.ts'

/** The circuit breaker of one backend. It shares its keys with `backendMachine`, which writes the log entries. */
export const backendBreakerMachine = defineMachine({
  title: 'Circuit breaker per backend',
  rows: { folded: ['used passedOver', '. onTrial'] },
  initial: 'used',
  states: {
    used: { label: 'Closed', description: 'The load balancer may select this backend.', tone: 'fine' },
    passedOver: { label: 'Open', description: 'The load balancer skips this backend.', tone: 'failed' },
    onTrial: { label: 'Half-open', description: 'One probe at a time tests the backend.', tone: 'caution' },
  },
  each: { numbers: ['backend'], quiet: true },
  edges: {
    barred: {
      hasProgress: true,
      from: 'used',
      to: 'passedOver',
      label: 'if {errorsInRow} fail in a row',
      description: 'The backend reached the consecutive failure threshold.',
      message: 'The breaker of backend {backend} opened',
      rule: 'failures ≥ {errorsInRow}',
      tone: 'failed',
    },
    trial: {
      hasProgress: true,
      from: 'passedOver',
      to: 'onTrial',
      label: 'after timeout',
      description: 'The recovery timeout elapsed, so the next request to this backend is a probe.',
      message: 'The breaker of backend {backend} became half-open',
      tone: 'caution',
    },
    recovers: {
      hasProgress: true,
      from: 'onTrial',
      to: 'used',
      label: 'if probes succeed',
      description: 'Enough consecutive probes succeeded.',
      message: 'The breaker of backend {backend} closed',
      tone: 'fine',
    },
    failsTrial: {
      from: 'onTrial',
      to: 'passedOver',
      label: 'if probe fails',
      description: 'The breaker reopens and doubles its recovery timeout, up to the maximum.',
      message: 'The breaker of backend {backend} reopened',
      tone: 'failed',
      reason: 'Its probe failed, so it gets no traffic for another recovery timeout.',
    },
  },
})

export const isBreakerEdge = (edge: BackendEdge): edge is keyof typeof backendBreakerMachine.edges =>
  edge in backendBreakerMachine.edges
