import { applicable, fileText, formatSeconds } from '../../../formats/export.ts'
import { type Cluster, destinationRuleLines, envoyClusterFields } from '../../../kits/exporters/cluster.ts'
import type { SharedExporter } from '../../../kits/exporters/exporter.ts'
import { bindExporters, type SystemExporter } from '../../export/bind.ts'
import { clusterScopeOf } from '../../export/scope.ts'
import type { CallSpec, ClientSpec } from '../../format/types.ts'
import type { System } from '../../model/system.ts'
import { type Edge, edgeSpec } from '../../model/topology.ts'
import { attemptTimeout, routingLimitations } from '../retry/exporters.ts'
import { planOutliers } from './state.ts'

type Client = ClientSpec & Partial<CallSpec> & Pick<Cluster, 'budget' | 'caller' | 'connectTimeout'>

/** Istio cannot set `max_ejection_time`, so Envoy's default applies. */
const ISTIO_MAX_EJECTION_TIME = 300_000

const percent = (ratio: number): number => Math.round(100 * ratio)
const clusterOf = (client: Client): Cluster => ({ ...client, timeout: attemptTimeout(client) })

const replacesBreaker = ({ breaker }: Client): string | undefined =>
  breaker && 'The breaker’s export for this proxy sets the same fields. Use only one of the two files.'

const envoy: SharedExporter<Client> = {
  key: 'envoy',
  label: 'Envoy',
  language: 'yaml',
  text(client, name) {
    const config = planOutliers(client.outlierDetection!)
    return fileText([
      '# Part of an Envoy cluster',
      name && `name: ${name}`,
      ...envoyClusterFields(clusterOf(client)),
      'outlier_detection:',
      `  consecutive_5xx: ${config.errorsInRow}`,
      `  interval: ${formatSeconds(config.interval)}`,
      `  base_ejection_time: ${formatSeconds(config.baseEjection)}`,
      `  max_ejection_time: ${formatSeconds(Math.max(config.baseEjection, config.maxEjectionTime))}`,
      `  max_ejection_percent: ${percent(config.maxEjectionRatio)}`,
      `  always_eject_one_host: ${config.alwaysOne}`,
      '  enforcing_success_rate: 0 # ejection by success rate is not simulated',
      'common_lb_config:',
      '  healthy_panic_threshold:',
      `    value: ${percent(config.panicThreshold)}`,
    ])
  },
  limitations: (client) => applicable(replacesBreaker(client)),
}

const istio: SharedExporter<Client> = {
  key: 'istio',
  label: 'Istio',
  language: 'yaml',
  text(client, name = '') {
    const config = planOutliers(client.outlierDetection!)
    return fileText(
      destinationRuleLines(clusterOf(client), name, [
        `consecutive5xxErrors: ${config.errorsInRow}`,
        `interval: ${formatSeconds(config.interval)}`,
        `baseEjectionTime: ${formatSeconds(config.baseEjection)}`,
        `maxEjectionPercent: ${percent(config.maxEjectionRatio)}`,
        `minHealthPercent: ${percent(config.panicThreshold)}`,
      ]),
    )
  },
  limitations(client) {
    const { alwaysEjectOneHost, maxEjectionPercent, maxEjectionTime } = client.outlierDetection!
    return applicable(
      alwaysEjectOneHost &&
        'Istio has no always_eject_one_host. Raise maxEjectionPercent so that it allows one replica.',
      percent(maxEjectionPercent) === 0 && 'Istio reads a maxEjectionPercent of 0 as its default of 10.',
      maxEjectionTime !== ISTIO_MAX_EJECTION_TIME && 'Istio cannot set the maximum ejection time, which is 5 min.',
      replacesBreaker(client),
    )
  },
}

const istioKeys = ['consecutiveErrors', 'interval', 'baseEjectionTime', 'maxEjectionPercent', 'panicThreshold']

export const createOutlierExporters = (system: System, edge: Edge): readonly SystemExporter[] =>
  bindExporters(system, [envoy, istio], {
    owner: edge,
    service: edgeSpec(system.spec, edge).to,
    path: `${edge.key}.outlierDetection`,
    title: `${edge.title} outlier detection`,
    settingsOf: (plan) => ({ ...edgeSpec(plan.spec, edge), ...clusterScopeOf(plan, edge) }),
    expresses: (_, format) =>
      format === 'envoy'
        ? ['balancer', 'outlierDetection']
        : ['balancer', ...istioKeys.map((key) => `outlierDetection.${key}`)],
    limitations: (plan, format) => routingLimitations(plan, edge, format),
  })
