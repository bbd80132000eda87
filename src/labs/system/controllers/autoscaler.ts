import { evaluateHpa } from '../../../engines/autoscaling/hpa/hpa.ts'
import type { Pod as HpaPod, PodSample } from '../../../engines/autoscaling/hpa/pods.ts'
import {
  defaultControllerFlags,
  defaultHpaBehavior,
  type HpaSpec,
  type MetricSpec,
} from '../../../engines/autoscaling/hpa/spec.ts'
import type { AutoscalerSpec } from '../spec/types.ts'
import { replicaOf } from './pods.ts'
import { isActive } from './pool.ts'
import { type Control, listPods, type Pod } from './workload.ts'

/** The HPA works in milli-units. Both metrics are scaled so that a fully used replica reports this value. */
const FULL = 1000

const metricSpec = ({ metric, target }: AutoscalerSpec): MetricSpec =>
  metric === 'cpu'
    ? { kind: 'resource', name: 'cpu', target: { kind: 'utilization', percent: Math.round(100 * target) } }
    : { kind: 'pods', name: 'workers', value: Math.round(FULL * target) }

export const hpaSpec = (config: AutoscalerSpec): HpaSpec => ({
  min: Math.min(config.min, config.max),
  max: config.max,
  metrics: [metricSpec(config)],
  behavior: { ...defaultHpaBehavior, down: { ...defaultHpaBehavior.down, stabilization: config.scaleDownWindow } },
})

/** Returns a pod's mean utilisation since the last evaluation. Like metrics-server, it needs two readings. */
function samplePod(control: Control, pod: Pod, metric: AutoscalerSpec['metric']): PodSample | undefined {
  const { now } = control
  const last = pod.lastReading
  const reading = { at: now, cpu: control.usage(pod.slot, 'cpu'), workers: control.usage(pod.slot, 'workers') }
  pod.lastReading = replicaOf(control, pod).phase === 'crashed' ? undefined : reading
  if (!last) return undefined
  const window = now - last.at
  const scale = metric === 'cpu' ? FULL * control.config.capacityPerRequest : FULL
  return { value: Math.round((scale * (reading[metric] - last[metric])) / window), at: now, window }
}

function describePod(control: Control, pod: Pod): HpaPod {
  const replica = replicaOf(control, pod)
  return {
    phase: 'running',
    deleted: !isActive(replica),
    ready: replica.ready,
    readyChanged: pod.readyChanged,
    started: pod.createdAt,
    requests: { cpu: FULL, memory: 0 },
  }
}

/** Runs one HPA evaluation, updates the desired replica count and schedules the next evaluation. */
export function autoscale(control: Control, config: AutoscalerSpec): void {
  const { now, workload } = control
  const pods = listPods(workload)
  const input = {
    current: workload.desired,
    existing: pods.length,
    pods: pods.map((pod) => describePod(control, pod)),
    measurements: [{ kind: 'perPod', samples: pods.map((pod) => samplePod(control, pod, config.metric)) }] as const,
  }
  const { desired, metrics } = evaluateHpa(workload.hpa, hpaSpec(config), defaultControllerFlags, input, now)
  control.record('autoscaler', workload.hpa.trail)
  workload.desired = desired
  workload.utilisation = (metrics[0]?.ratio ?? NaN) * config.target
  control.schedule(now + config.period, { kind: 'autoscale' })
}
