import { formatDuration } from '../../../base/units.ts'
import type { CallSurroundings } from '../../mechanisms/format.ts'
import { isRateLimited } from '../operations.ts'
import type { ClientSpec } from '../types.ts'
import type { Finding } from './finding.ts'
import { assumesDeadline, canTimeOut, type Inbound } from './inbound.ts'

function checkTimeout(client: ClientSpec, caller: Inbound): Finding[] {
  const { cancelOnTimeout, propagateDeadline, timeout } = client
  if (!canTimeOut(client, caller))
    return [
      cancelOnTimeout && ['cancelOnTimeout', '“cancelOnTimeout” has no effect: there is no timeout. Set “timeout”.'],
      propagateDeadline && [
        'propagateDeadline',
        '“propagateDeadline” has no deadline to send: there is no “timeout” here, and no caller sends a deadline.',
      ],
    ]
  return [
    propagateDeadline &&
      timeout > caller.latestDeadline && [
        'timeout',
        `“timeout” has no effect: the propagated deadline ends every attempt within ${formatDuration(caller.latestDeadline)}.`,
      ],
    assumesDeadline(client) && [
      'timeout',
      `${client.to} uses its callers’ deadlines, so the model sends it this timeout. The real caller must send it too. ` +
        'Add “propagateDeadline: true” if it does, or “propagateDeadline: false” if it does not.',
    ],
    // A timeout that is sent still reaches the called service as its deadline.
    !propagateDeadline &&
      !assumesDeadline(client) &&
      timeout > caller.latestCancel && [
        'timeout',
        `“timeout” has no effect: callers cancel every request within ${formatDuration(caller.latestCancel)}.`,
      ],
  ]
}

/** Checks the settings that calls and traffic sources share. */
export const checkClient = (client: ClientSpec, { callee, inbound, operation }: CallSurroundings): Finding[] => [
  ...checkTimeout(client, inbound),
  client.balancer !== 'round-robin' &&
    Math.max(callee.replicas, callee.autoscaler?.max ?? 0) === 1 && [
      'balancer',
      '“balancer” has no effect: there is only one replica to select.',
    ],
  client.rateLimitResponse !== 'failure' &&
    !isRateLimited(operation) && [
      'rateLimitResponse',
      '“rateLimitResponse” has no effect: the called service has no rate limit.',
    ],
]
