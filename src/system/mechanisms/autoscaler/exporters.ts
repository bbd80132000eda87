import { fileText, formatComments, kubernetesName } from '../../../formats/export.ts'
import type { SharedExporter } from '../../../kits/exporters/exporter.ts'
import { formatDecimal, indentLines, toWholeSeconds } from '../../../kits/exporters/format.ts'
import { behaviorLines } from '../../../kits/exporters/hpa.ts'
import { bindExporters, type SystemExporter } from '../../export/bind.ts'
import type { AutoscalerSpec } from '../../format/types.ts'
import { hpaSpec } from '../../model/controllers/autoscaler.ts'
import type { System } from '../../model/system.ts'
import type { ServiceNode } from '../../model/topology.ts'

interface BacklogScaling {
  readonly autoscaler: AutoscalerSpec
  readonly queues: readonly string[]
  /** Whether one of those queues has a capacity. */
  readonly isBounded: boolean
}

const REJECT_PUBLISH =
  'A capacity is x-max-length with x-overflow: reject-publish. By default, a full queue drops its oldest messages.'

/** The broker needs the exact name. It is quoted if YAML could read it as another type. */
const formatQueueName = (name: string): string =>
  /^(?!(?:true|false|yes|no|on|off|y|n|null)$)[a-z][\w-]*$/i.test(name) ? name : JSON.stringify(name)

const trigger = (queue: string, target: number): readonly string[] => [
  '- type: rabbitmq',
  '  metadata:',
  '    protocol: http',
  '    hostFromEnv: RABBITMQ_URL',
  `    queueName: ${formatQueueName(queue)}`,
  '    mode: QueueLength',
  `    value: "${formatDecimal(target)}"`,
]

const keda: SharedExporter<BacklogScaling> = {
  key: 'keda',
  label: 'KEDA ScaledObject',
  language: 'yaml',
  text: ({ autoscaler, isBounded, queues }, name = '') =>
    fileText([
      ...formatComments('#', [
        'The triggers are for RabbitMQ. Replace them for another broker, and count messages in flight too.',
        'Set RABBITMQ_URL in the Deployment to the HTTP management API, such as http://user:password@rabbitmq:15672/vhost.',
        'The trigger fails without it, or with an AMQP address, and KEDA then does not scale up, not even from zero.',
        'Set each consumer’s prefetch (basic.qos) to its workers, as simulated. Without a limit, new replicas get no backlog.',
        ...(isBounded ? [REJECT_PUBLISH] : []),
      ]),
      'apiVersion: keda.sh/v1alpha1',
      'kind: ScaledObject',
      'metadata:',
      `  name: ${kubernetesName(name)}`,
      'spec:',
      '  scaleTargetRef:',
      `    name: ${kubernetesName(name)}`,
      `  pollingInterval: ${toWholeSeconds(autoscaler.period, 1)}`,
      `  cooldownPeriod: ${toWholeSeconds(autoscaler.scaleDownWindow)}`,
      `  minReplicaCount: ${Math.min(autoscaler.min, autoscaler.max)}`,
      `  maxReplicaCount: ${autoscaler.max}`,
      '  advanced:',
      '    horizontalPodAutoscalerConfig:',
      '      behavior:',
      ...indentLines(behaviorLines(hpaSpec(autoscaler).behavior!), 8),
      '  triggers:',
      ...indentLines(
        queues.flatMap((queue) => trigger(queue, autoscaler.target)),
        4,
      ),
    ]),
  limitations: ({ queues }) => [
    'pollingInterval applies to scaling from and to zero. Other changes follow the HPA’s sync period.',
    ...(queues.length > 1 ? ['KEDA follows the longest queue, and the simulation follows their sum.'] : []),
  ],
}

/** Exports an autoscaler that follows a backlog. */
export const createKedaExporters = (
  system: System,
  { consumes, index, name }: ServiceNode,
): readonly SystemExporter[] =>
  bindExporters(system, [keda], {
    owner: { key: name, scope: name },
    service: name,
    path: name,
    title: name,
    settingsOf: ({ queues, spec }) => ({
      autoscaler: spec.services[index]!.autoscaler!,
      queues: consumes.map((queue) => queues[queue]!.name),
      isBounded: consumes.some((queue) => queues[queue]!.spec.capacity !== undefined),
    }),
    expresses: () => ['min', 'max', 'metric', 'target', 'period', 'scaleDownWindow'].map((key) => `autoscaler.${key}`),
  })
