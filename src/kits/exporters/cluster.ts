import type { Millis } from '../../base/units.ts'
import { applicable, formatSeconds, kubernetesName } from '../../formats/export.ts'
import { type Balancer, envoyBalancers } from './balancer.ts'
import { formatDecimal, indentLines } from './format.ts'

/** Retries per request, no limit, or a budget that allows almost no retries in an outage. */
export type RetryLimit = number | 'none' | 'minimal'

/** How a proxy reaches the called service. */
export interface Cluster {
  /** The timeout of one attempt, or Infinity. */
  readonly timeout: Millis
  readonly balancer?: Balancer | undefined
  /** Replaces `timeout` where several calls share the connections. */
  readonly connectTimeout?: Millis | undefined
  /** The `app` label of the calling pods, if the host has other callers too. */
  readonly caller?: string | undefined
  readonly budget?: RetryLimit | undefined
}

/** Envoy starts `per_try_timeout` only once it has a connection (`UpstreamRequest::onPoolReady`). */
export const envoyClusterFields = ({ balancer, timeout, connectTimeout = timeout }: Cluster): readonly string[] =>
  applicable(
    connectTimeout < Infinity &&
      `connect_timeout: ${formatSeconds(connectTimeout)} # per_try_timeout does not cover connecting`,
    balancer && `lb_policy: ${envoyBalancers[balancer]}`,
  )

/**
 * Istio uses a rule that selects a pod instead of the host's general rule (`SidecarScope.DestinationRule`). Of several
 * general rules, it keeps only the first traffic policy (`mergeDestinationRule`).
 */
const existingRuleNotes = (host: string, caller: string | undefined): readonly string[] =>
  caller
    ? [
        `# Warning: for the pods of ${caller}, this rule replaces any general DestinationRule of ${host}.`,
        '# Copy that rule’s subsets and trafficPolicy, including tls, into this one. Keep it for the other callers.',
        '# If these pods already have their own rule, as for a breaker, merge the two.',
      ]
    : [
        '# A host has one trafficPolicy. If it already has a DestinationRule, merge this into it and keep its subsets and tls.',
      ]

/** Formats an Istio DestinationRule. `outlierDetection` has the fields of that section, without indentation. */
export function destinationRuleLines(
  { balancer, budget, caller, timeout, connectTimeout = timeout }: Cluster,
  name: string,
  outlierDetection?: readonly string[],
): readonly string[] {
  const section = (key: string, fields: readonly string[]): readonly string[] =>
    fields.length > 0 ? [`    ${key}:`, ...indentLines(fields, 6)] : []
  return applicable(
    ...existingRuleNotes(name, caller),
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
    ...section('connectionPool', [
      ...(connectTimeout < Infinity ? ['tcp:', `  connectTimeout: ${formatSeconds(connectTimeout)}`] : []),
      ...(budget === 'minimal' ? ['http:', '  maxRetries: 3'] : []),
    ]),
    ...section(
      'retryBudget',
      typeof budget === 'number'
        ? [
            '# Needs Istio 1.27. Some versions drop it for a subset that has its own trafficPolicy.',
            `percent: ${formatDecimal(100 * budget)}`,
            'minRetryConcurrency: 3',
          ]
        : [],
    ),
    ...section('outlierDetection', outlierDetection ?? []),
  )
}
