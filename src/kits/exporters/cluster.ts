import type { Millis } from '../../base/units.ts'
import { applicable, formatSeconds, kubernetesName } from '../../formats/export.ts'
import { type Balancer, envoyBalancers } from './balancer.ts'
import { indentLines } from './format.ts'

/** How a proxy reaches the called service. */
export interface Cluster {
  /** The timeout of one attempt, or Infinity. */
  readonly timeout: Millis
  readonly balancer?: Balancer | undefined
  /** Replaces `timeout` where several calls share the connections. */
  readonly connectTimeout?: Millis | undefined
  /** The `app` label of the calling pods, if the host has other callers too. */
  readonly caller?: string | undefined
}

/** Envoy starts `per_try_timeout` only once it has a connection (`UpstreamRequest::onPoolReady`). */
export const envoyClusterFields = ({ balancer, timeout, connectTimeout = timeout }: Cluster): readonly string[] =>
  applicable(
    connectTimeout < Infinity &&
      `connect_timeout: ${formatSeconds(connectTimeout)} # per_try_timeout does not cover connecting`,
    balancer && `lb_policy: ${envoyBalancers[balancer]}`,
  )

/** Formats an Istio DestinationRule. `outlierDetection` has the fields of that section, without indentation. */
export function destinationRuleLines(
  { balancer, caller, timeout, connectTimeout = timeout }: Cluster,
  name: string,
  outlierDetection?: readonly string[],
): readonly string[] {
  const section = (key: string, fields: readonly string[]): readonly string[] =>
    fields.length > 0 ? [`    ${key}:`, ...indentLines(fields, 6)] : []
  return applicable(
    'apiVersion: networking.istio.io/v1',
    'kind: DestinationRule',
    'metadata:',
    `  name: ${kubernetesName(caller ? `${caller}-to-${name}` : name)}`,
    'spec:',
    `  host: ${name}`,
    caller && `  workloadSelector: { matchLabels: { app: ${caller} } } # the calling pods, in this namespace`,
    '  trafficPolicy:',
    ...section(
      'loadBalancer',
      applicable(
        balancer && `simple: ${envoyBalancers[balancer]}`,
        outlierDetection && 'localityLbSetting:',
        outlierDetection && '  enabled: false # otherwise outlier detection keeps traffic in its zone',
      ),
    ),
    ...section(
      'connectionPool',
      connectTimeout < Infinity ? ['tcp:', `  connectTimeout: ${formatSeconds(connectTimeout)}`] : [],
    ),
    ...section('outlierDetection', outlierDetection ?? []),
  )
}
