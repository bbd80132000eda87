import type { Millis } from '../../base/units.ts'
import { applicable, formatSeconds, kubernetesName } from '../../formats/export.ts'
import { type Balancer, envoyBalancers } from './balancer.ts'

/** How a proxy reaches the called service. */
interface Cluster {
  /** The timeout of one attempt, or Infinity. */
  readonly timeout: Millis
  readonly balancer?: Balancer | undefined
}

/** Envoy starts `per_try_timeout` only once it has a connection (`UpstreamRequest::onPoolReady`). */
export const envoyClusterFields = ({ balancer, timeout }: Cluster): readonly string[] =>
  applicable(
    timeout < Infinity && `connect_timeout: ${formatSeconds(timeout)} # per_try_timeout does not cover connecting`,
    balancer && `lb_policy: ${envoyBalancers[balancer]}`,
  )

/** Formats an Istio DestinationRule. Further fields of its `trafficPolicy` can follow, indented by four spaces. */
export const destinationRuleLines = ({ balancer, timeout }: Cluster, name: string): readonly string[] => [
  'apiVersion: networking.istio.io/v1',
  'kind: DestinationRule',
  'metadata:',
  `  name: ${kubernetesName(name)}`,
  'spec:',
  `  host: ${name}`,
  '  trafficPolicy:',
  ...(balancer ? ['    loadBalancer:', `      simple: ${envoyBalancers[balancer]}`] : []),
  ...(timeout < Infinity
    ? ['    connectionPool:', '      tcp:', `        connectTimeout: ${formatSeconds(timeout)}`]
    : []),
]
