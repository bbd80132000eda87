import { applicable } from '../../../../formats/export.ts'
import { limiterExporters } from '../../../../kits/exporters/limiter/index.ts'
import { limiterLimitations } from '../../../../kits/exporters/limiter/limitations.ts'
import { type LimiterSettings, roundSignificant } from '../../../../kits/exporters/limiter/settings.ts'
import { bindExporters, type SystemExporter } from '../../exporters/bind.ts'
import { replicasOf } from '../../exporters/load.ts'
import type { System } from '../../model/system.ts'
import type { ServiceNode } from '../../model/topology.ts'
import type { ServiceSpec } from '../../spec/types.ts'

/** The formats that implement a token bucket. */
const bucketFormats = limiterExporters
  .filter(({ key }) => ['nginx', 'envoyLocal', 'bucket4j', 'goRate'].includes(key))
  .map((format) => ({ ...format, limitations: limiterLimitations[format.key] }))

/** NGINX runs in front of all replicas. The libraries run in each replica, and Envoy as its sidecar. */
const isPerReplica = (format: string): boolean => format !== 'nginx'

function settingsOf(service: ServiceSpec, format: string): LimiterSettings {
  const { burst, rate } = service.rateLimit!
  const buckets = isPerReplica(format) ? replicasOf(service) : 1
  const ratePerSecond = buckets > 1 ? roundSignificant(rate / buckets) : rate
  return {
    algorithm: 'tokenBucket',
    countBy: 'everyone',
    ratePerSecond,
    capacity: Math.ceil(burst / buckets),
    limit: ratePerSecond,
    window: 1000,
    dividedAmong: buckets,
  }
}

function listLimitations(service: ServiceSpec, format: string): readonly string[] {
  if (!isPerReplica(format)) return []
  const replicas = replicasOf(service)
  return applicable(
    replicas > 1 &&
      `The simulated replicas share one bucket. Here each of the ${replicas} has its own, so uneven load is rejected sooner.`,
    service.autoscaler && 'Each replica has its own bucket, so the total limit changes when the autoscaler scales.',
  )
}

export const createRateLimitExporters = (system: System, { index, name }: ServiceNode): readonly SystemExporter[] =>
  bindExporters(system, bucketFormats, {
    owner: { key: name, scope: name },
    service: name,
    path: `${name}.rateLimit`,
    title: `${name} rate limit`,
    settingsOf: ({ spec }, format) => settingsOf(spec.services[index]!, format),
    expresses: (_, format) => applicable('rateLimit', isPerReplica(format) && 'replicas'),
    sizedBy: (format) => (isPerReplica(format) ? [`${name}.replicas`] : []),
    limitations: ({ spec }, format) => listLimitations(spec.services[index]!, format),
  })
