import { formatCount } from '../../../base/units.ts'
import type { Remedy } from '../../../contract/system/remedies.ts'
import type { ServicePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'
import { hasWorkerLimit, isBlocked, type Remedies } from '../remedy.ts'

/** A consumer scales on its backlog, and any other service on whichever of its CPU and workers has a limit. */
function addAutoscaler(service: ServicePlan): Remedy | false {
  const { consumes, cores, name, spec, workers } = service
  const max = 2 * spec.replicas
  const scaling =
    consumes.length > 0
      ? { metric: 'backlog', target: workers }
      : { metric: cores > 0 ? 'cpu' : 'workers', target: '50%' }
  return (
    (cores > 0 || hasWorkerLimit(service)) && {
      label: `Let an autoscaler run up to ${max} replicas of ${plainTitle(service)}`,
      reason: 'It adds capacity only while the load needs it, but new replicas take time to start.',
      set: { [`${name}.autoscaler`]: { max, ...scaling } },
    }
  )
}

export const autoscalerRemedies: Remedies = {
  service(evidence, service) {
    const { name, spec } = service
    const { autoscaler } = spec
    if (!evidence.isSaturated(service)) return []
    if (!autoscaler) return [spec.kind !== 'database' && spec.kind !== 'cache' && addAutoscaler(service)]
    const title = plainTitle(service)
    const peak = evidence.incident.peak(`${name}.replicas`)
    const usual = Math.max(1, autoscaler.min, Math.ceil(evidence.healthy.peak(`${name}.replicas`)))
    return [
      isBlocked(evidence, service) &&
        peak > usual && {
          label: `Stop ${title} from scaling beyond ${formatCount(usual, 'replicas')}`,
          reason: 'Its workers wait for other services, so further replicas only send those more load.',
          set: { [`${name}.autoscaler.max`]: usual },
        },
    ]
  },
}
