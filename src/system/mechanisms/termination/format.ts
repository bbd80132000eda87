import { formatDuration } from '../../../base/units.ts'
import { duration } from '../../format/field.ts'
import type { ServiceSpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'
import type { Inbound } from '../../format/warnings/inbound.ts'
import { DEFAULT_GRACE_PERIOD, TYPICAL_ENDPOINT_DELAY } from './settings.ts'

/** How a replica leaves the rotation and stops. These are fields of the service itself. */
export const terminationFields = {
  endpointDelay: duration(
    'Endpoint removal delay',
    'How long callers keep sending to a replica that has crashed, become unready or been removed. Defaults to none.',
    { advanced: true, max: 600_000, step: 100, recommended: TYPICAL_ENDPOINT_DELAY },
  ),
  preStop: duration(
    'Pre-stop sleep',
    'How long a replica keeps accepting requests before it gets SIGTERM. It counts towards the grace period.',
    { advanced: true, step: 100, recommended: 5000, usual: [0, 120_000], realKey: 'lifecycle.preStop.sleep.seconds' },
  ),
  terminationGracePeriod: duration(
    'Termination grace period',
    'How long a stopping replica may finish its work. Defaults to 30 s when it is removed, and to none after a failed probe.',
    {
      advanced: true,
      step: 1000,
      recommended: DEFAULT_GRACE_PERIOD,
      usual: [5000, 7_200_000],
      realKey: 'terminationGracePeriodSeconds',
    },
  ),
}

export function checkTermination(service: ServiceSpec, { getsRequests }: Inbound): Finding {
  const { endpointDelay, livenessProbe, pools, preStop = 0, terminationGracePeriod } = service
  const grace = terminationGracePeriod ?? DEFAULT_GRACE_PERIOD
  if (preStop > grace)
    return [
      'preStop',
      `“preStop” is cut short: the replica is killed when its grace period of ${formatDuration(grace)} ends. ` +
        'Raise “terminationGracePeriod”.',
    ]
  // The sleep also delays a restart after a failed probe, and keeps the replica's connections open.
  if (preStop === 0 || (livenessProbe && terminationGracePeriod) || pools) return false
  if (!getsRequests) return ['preStop', '“preStop” has no effect on messages: a terminating replica takes none.']
  return (
    !endpointDelay && [
      'preStop',
      '“preStop” has no effect: callers stop selecting a terminating replica at once. Set “endpointDelay”.',
    ]
  )
}
