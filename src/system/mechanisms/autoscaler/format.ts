import { formatPercent } from '../../../base/units.ts'
import { defaultControllerFlags } from '../../../engines/autoscaling/hpa/spec.ts'
import { peakCpuRatio, usesCpu } from '../../format/cpu.ts'
import { decimal, duration, flag, integer, oneOf, ratio, type SectionOf } from '../../format/field.ts'
import { MAX_MESSAGES, MAX_REPLICAS, UNLIMITED } from '../../format/limits.ts'
import type { SpecReader } from '../../format/reader.ts'
import type { AutoscalerSpec, BacklogScalingSpec, ServiceSpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'
import type { Declared, ServiceFormat } from '../format.ts'

/** The Helm chart of metrics-server scrapes every 15 s. */
export const TYPICAL_METRIC_DELAY = 15_000
export const MIN_USUAL_PERIOD = 10_000

const replicas = { unit: 'instances', max: MAX_REPLICAS } as const

const hpaSection: SectionOf<AutoscalerSpec> = {
  label: 'Autoscaler',
  help: 'A Kubernetes Horizontal Pod Autoscaler (HPA) sets the number of replicas.',
  fields: {
    min: integer('Minimum replicas', 'The autoscaler never goes below this number. Defaults to `replicas`.', {
      ...replicas,
      realKey: 'minReplicas',
    }),
    max: integer('Maximum replicas', 'The autoscaler never goes above this number.', {
      ...replicas,
      required: true,
      capacity: ['limit', 'maximum replicas'],
      realKey: 'maxReplicas',
    }),
    metric: oneOf('Scaling metric', 'The utilisation that the autoscaler keeps near its target.', {
      cpu: [
        'CPU',
        'CPU time used, relative to the CPU request or limit. A worker that waits for another service uses none.',
      ],
      workers: ['Busy workers', 'The percentage of workers that hold a request, including those that are waiting.'],
      backlog: ['Backlog', 'The messages in the queues that the service consumes. See the backlog autoscaler’s keys.'],
    }),
    target: ratio('Target utilisation', 'The autoscaler adds replicas above this utilisation and removes them below.', {
      default: 0.6,
      min: 0.01,
      usual: [0.4, 0.9],
      realKey: 'averageUtilization',
    }),
    period: duration('Sync period', 'The time between evaluations. Utilisation is averaged over this period.', {
      default: defaultControllerFlags.syncPeriod,
      min: 1000,
      advanced: true,
      usual: [MIN_USUAL_PERIOD, 60_000],
      realKey: '--horizontal-pod-autoscaler-sync-period',
    }),
    scaleDownWindow: duration(
      'Scale-down stabilization',
      'The autoscaler keeps the highest replica count that it has recommended within this time.',
      {
        default: defaultControllerFlags.downscaleStabilization,
        max: 3_600_000,
        usual: [30_000, 1_800_000],
        realKey: 'stabilizationWindowSeconds',
      },
    ),
    metricDelay: duration(
      'Metric delay',
      'The age of the CPU or worker utilisation that the autoscaler sees. Defaults to none.',
      {
        max: 600_000,
        step: 1000,
        advanced: true,
        recommended: TYPICAL_METRIC_DELAY,
        usual: [15_000, 60_000],
        realKey: '--metric-resolution',
      },
    ),
  },
}

/** KEDA asks the broker at each evaluation, so there is no metric delay. */
const { metricDelay: _, ...fields } = hpaSection.fields

const backlogSection: SectionOf<Omit<AutoscalerSpec, 'metricDelay'> & BacklogScalingSpec> = {
  label: 'Backlog autoscaler',
  help: 'KEDA sets the number of replicas from the messages that are waiting or in flight in the service’s queues.',
  fields: {
    ...fields,
    min: integer('Minimum replicas', 'With 0, the service stops while its queues are empty. Defaults to `replicas`.', {
      ...replicas,
      min: 0,
      realKey: 'minReplicaCount',
    }),
    max: { ...fields.max, realKey: 'maxReplicaCount' },
    metric: { ...fields.metric, structural: true },
    target: decimal('Target backlog', 'The autoscaler asks for one replica per this many messages.', {
      unit: 'messages',
      default: 5,
      max: MAX_MESSAGES,
      expected: 'a number of messages per replica, such as 50',
      usual: [1, 10_000],
      realKey: 'queueLength',
    }),
    period: {
      ...fields.period,
      help: 'The time between evaluations, also while there is no replica.',
      realKey: 'pollingInterval',
    },
    scaleDownWindow: {
      ...fields.scaleDownWindow,
      help: `${fields.scaleDownWindow.help} It scales to zero once it has seen no message for this time.`,
      realKey: 'cooldownPeriod',
    },
    spareBusy: flag(
      'Spare busy replicas',
      'Scaling down removes idle replicas before those that are processing a message.',
      {
        realKey: 'pod-deletion-cost',
      },
    ),
  },
}

function check(reader: SpecReader, { entry }: Declared, { autoscaler, cores, cpuRequest, workers }: ServiceSpec): void {
  const { max, metric, min } = autoscaler!
  if (min > max) reader.report(entry, `The autoscaler’s “min” (${min}) exceeds “max” (${max}).`)
  if (metric !== 'backlog' && workers === UNLIMITED && (metric === 'workers' || (cores ?? cpuRequest) === undefined)) {
    const keys = metric === 'cpu' ? '“cores” or “workers”' : '“workers”'
    reader.report(entry, `The autoscaler needs a capacity to measure utilisation against. Add ${keys}.`)
  }
}

/** Returns the highest utilisation that the autoscaler can measure. */
function peakUtilisation(service: ServiceSpec): number {
  const { autoscaler, cores, cpuRequest, workers } = service
  if (autoscaler?.metric !== 'cpu') return 1
  if (!usesCpu(service)) return 0
  const used = cores === undefined ? workers * peakCpuRatio(service) : Math.min(cores, workers)
  return used / (cpuRequest ?? cores ?? workers)
}

function findIneffective(service: ServiceSpec): Finding {
  const { replicas } = service
  const autoscaler = service.autoscaler!
  if (replicas > autoscaler.max) {
    const excess = `“replicas” (${replicas}) exceeds the autoscaler’s “max”, so it scales down to ${autoscaler.max}.`
    const fixed = autoscaler.min >= autoscaler.max ? ' Its minimum now equals its maximum, so it stays there.' : ''
    return ['replicas', `${excess}${fixed} Raise “max” or lower “replicas”.`]
  }
  if (autoscaler.min >= autoscaler.max && replicas === autoscaler.max)
    return ['autoscaler', `The autoscaler has no effect: its minimum and maximum are both ${replicas}.`]
  if (autoscaler.metric === 'backlog') return false
  const peak = peakUtilisation(service)
  const { tolerance } = defaultControllerFlags
  return (
    peak <= autoscaler.target * (1 + tolerance) && [
      'autoscaler.target',
      `The autoscaler never adds a replica: utilisation must exceed the target by ${formatPercent(tolerance)}, ` +
        `and cannot rise above ${formatPercent(peak)}.`,
    ]
  )
}

export const autoscalerFormat: ServiceFormat<AutoscalerSpec> = {
  section: { ...hpaSection, variant: { key: 'metric', value: 'backlog', section: backlogSection } },
  derived: [{ key: 'autoscaler.min', sources: ['replicas', 'autoscaler.max'], compute: Math.min }],
  check,
  warnings: (service) => [findIneffective(service)],
}
