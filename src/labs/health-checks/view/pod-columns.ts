import { formatNumber } from '../../../base/units.ts'
import { containerMachine } from '../../../engines/health/container-machine.ts'
import type { ReplicaStatus, Status } from '../../../view/system/Replicas.tsx'
import type { Pod, PodCondition } from './data/system.ts'

const conditions: Readonly<Record<PodCondition, Status>> = {
  healthy: ['fine', 'healthy'],
  hung: ['failed', 'hung'],
  leaking: ['failed', 'OOM'],
  gray: ['failed', 'faulty'],
  full: ['caution', 'full'],
  booting: ['caution', 'booting'],
  down: ['idle', 'down'],
}

const trafficOf = ({ condition, serves }: Pod): Status => {
  if (!serves) return ['idle', 'none']
  return condition === 'healthy' ? ['fine', 'arriving'] : ['failed', 'failing']
}

const probeOf = (failures: number | undefined): Status => {
  if (failures === undefined) return ['idle', '–']
  return failures === 0 ? ['fine', 'passing'] : ['failed', `${formatNumber(failures)} failed`]
}

/** A column, and the first of the pods that it shows. */
type PodColumn = ReplicaStatus & { readonly pod: Pod }

function toColumn(pods: readonly [Pod, ...Pod[]], showsRestarts: boolean): PodColumn {
  const [first] = pods
  const { condition, name, serves, state } = first
  const { label, tone } = containerMachine.states[state] ?? { label: state, tone: 'plain' }
  const mostFailures = (probe: number): number | undefined => {
    const known = pods.flatMap(({ probeFailures }) => probeFailures[probe] ?? [])
    return known.length > 0 ? Math.max(...known) : undefined
  }
  const probes = first.probeResults.map((results, probe) => {
    const history = pods.length === 1 ? results.map((passed) => (passed ? 'fine' : 'failed')) : []
    return [...probeOf(mostFailures(probe)), history] as const
  })
  const restarts = pods.reduce((sum, pod) => sum + pod.restarts, 0)
  const restartRow: readonly Status[] = showsRestarts
    ? [[restarts > 0 ? 'caution' : 'idle', formatNumber(restarts)]]
    : []
  return {
    key: name,
    pod: first,
    object: pods.map((pod) => pod.name).join(' '),
    traffic: trafficOf(first)[0],
    name: pods.length === 1 ? name : `${formatNumber(pods.length)} pods`,
    actual: conditions[condition],
    believed: [tone, label],
    mistaken: condition === 'healthy' ? state === 'stopping' || state === 'unready' : serves,
    details: [trafficOf(first), ...probes, ...restartRow],
  }
}

/** Returns one column per pod or, if more than `max` are needed, one per group of pods with the same status. */
export function listPodColumns(
  pods: readonly Pod[],
  max: number,
  showsRestarts: boolean,
  staysApart: (pod: Pod) => boolean,
): readonly PodColumn[] {
  if (pods.length <= max) return pods.map((pod) => toColumn([pod], showsRestarts))
  const groups = new Map<string, [Pod, ...Pod[]]>()
  for (const pod of pods) {
    const key = staysApart(pod) ? pod.name : `${pod.condition} ${pod.state} ${pod.serves}`
    const group = groups.get(key)
    if (group) group.push(pod)
    else groups.set(key, [pod])
  }
  return [...groups.values()].map((group) => toColumn(group, showsRestarts))
}
