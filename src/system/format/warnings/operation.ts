import { isRouted, mostRepeats, type Operation } from '../operations.ts'
import type { CallSpec } from '../types.ts'
import { describeMessageLimit, type Finding } from './finding.ts'
import type { Inbound } from './inbound.ts'

/** Checks the settings that a service has for its default operation, or that a named operation has. */
export function checkOperation(operation: Operation, { getsRequests }: Inbound): Finding[] {
  const { calls, distribution, errorRate, name, parallel, rateLimit, service, serviceTime } = operation
  const noun = name === undefined ? 'service' : 'operation'
  const route = calls.filter(isRouted)
  const canOverlap = calls.length - route.length > 1 || calls.some((call) => mostRepeats(call) > 1)
  const hint = name === undefined && service.operations ? ' Each operation has its own “parallel”.' : ''
  const isInherited = name === undefined && service.operations !== undefined
  return [
    parallel && !canOverlap && ['parallel', `“parallel” has no effect: the ${noun} makes fewer than two calls.${hint}`],
    serviceTime === 0 &&
      !isInherited &&
      (distribution === 'lognormal' || distribution === 'pareto') && [
        'distribution',
        '“distribution” has no effect: the service time is 0.',
      ],
    operation.patterns &&
      !operation.patternTimes &&
      !calls.some(({ counts }) => counts) && ['patterns', '“patterns” has no effect: no call has “counts”.'],
    errorRate === 1 &&
      calls.length > 0 && ['calls', 'No request makes these calls: each fails first, because “errorRate” is 100%.'],
    route.length > 0 &&
      route.every(({ weight }) => weight === 0) && ['route', 'Every request fails: all weights of the route are 0.'],
    rateLimit && !getsRequests && ['rateLimit', describeMessageLimit('rateLimit')],
    rateLimit &&
      getsRequests &&
      service.rateLimit &&
      rateLimit.rate >= service.rateLimit.rate &&
      rateLimit.burst >= service.rateLimit.burst && [
        'rateLimit',
        'The operation’s rate limit adds nothing: the service’s is at least as strict. Lower its “rate”.',
      ],
  ]
}

export const checkFrequency = (
  { batch, counts, failover, probability, repeat, stage, weight }: CallSpec,
  { calls, parallel }: Operation,
): Finding[] => [
  stage !== undefined &&
    (!parallel || weight !== undefined) && ['stage', '“stage” has no effect: it orders only “calls” with “parallel”.'],
  batch !== undefined &&
    repeat === 1 &&
    !counts &&
    !parallel && ['batch', '“batch” has no effect: the call is not repeated.'],
  counts?.mean === 0 && ['counts', 'No request makes this call: its count is 0 in every pattern with a weight.'],
  failover !== undefined &&
    calls.filter((other) => other.failover === failover).length === 1 && [
      'failover',
      '“failover” has no effect: no other entry of the route is in this group.',
    ],
  probability === 0 && ['probability', 'No request makes this call: “probability” is 0.'],
  weight !== undefined &&
    weight !== 0 &&
    weight !== 1 &&
    calls.filter(isRouted).length === 1 && ['weight', '“weight” has no effect: the route has only this entry.'],
]
