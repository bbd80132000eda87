import type { Invariant } from '../../../contract/lab.ts'
import { isFleetConsistent } from '../../../engines/autoscaling/fleet.ts'
import type { params } from '../params/index.ts'
import type { ScalingWorld } from './world.ts'

export const invariants: readonly Invariant<typeof params, ScalingWorld>[] = [
  {
    key: 'limits',
    label: 'Minimum ≤ desired ≤ maximum',
    holds: ({ audit, fleet }, { minInstances: min, maxInstances: max }) =>
      audit.manualOverride ? undefined : fleet.desired >= min && fleet.desired <= (max > min ? max : min),
    unchecked: 'the count was set manually and the autoscaler has not corrected it yet',
  },
  {
    key: 'cooldown',
    label: 'No scaling during the cooldown',
    holds: ({ audit }) => audit.cooldownViolations === 0,
  },
  {
    key: 'hpa',
    label: 'The HPA matches an independent implementation of its algorithm',
    holds: ({ hpaAudit }) => (hpaAudit.checked === 0 ? undefined : hpaAudit.mismatches === 0),
    unchecked: 'the HPA has not run yet',
  },
  {
    key: 'instances',
    label: 'Launched = existing + terminated + crashed, and active = desired',
    holds: ({ fleet }) => isFleetConsistent(fleet),
  },
  {
    key: 'requests',
    label: 'Requests = served + rejected + timed out + queued',
    holds: ({ traffic }) =>
      traffic.arrived === traffic.served + traffic.refused + traffic.gaveUp + traffic.queue.waiting,
  },
]
