import { pressureThreshold, rejectThreshold } from '../../../engines/backpressure/watermarks.ts'
import { fileText, formatComments, formatPreciseSeconds } from '../../../formats/export.ts'
import { type QueueExportSettings, roundSignificant } from './settings.ts'

/** A trigger at 100% of the heap would fire too late to prevent running out of memory. */
const MAX_HEAP_THRESHOLD = 0.95

/** Exports Envoy overload manager settings and the cluster's pending request limit. */
export function exportEnvoyOverload(numbers: QueueExportSettings): string {
  const { queue, consumers } = numbers
  const share = (depth: number): number => roundSignificant(Math.min(MAX_HEAP_THRESHOLD, depth / queue.capacity))
  return fileText([
    '# Bootstrap',
    ...formatComments('#', [
      'The overload manager monitors memory, so the watermarks become fractions of the heap, capped at 95% for safety.',
      'Each action starts and ends at the same threshold. There is no low watermark.',
    ]),
    'overload_manager:',
    '  refresh_interval: 0.25s',
    '  resource_monitors:',
    '    - name: envoy.resource_monitors.fixed_heap',
    '      typed_config:',
    '        "@type": type.googleapis.com/envoy.extensions.resource_monitors.fixed_heap.v3.FixedHeapConfig',
    '        max_heap_size_bytes: 1073741824 # process memory limit minus headroom',
    '  actions:',
    ...action(
      'disable_http_keepalive',
      share(pressureThreshold(queue)),
      'backpressure: close connections after each response',
    ),
    ...action('stop_accepting_requests', share(rejectThreshold(queue)), 'rejection: return 503 immediately'),
    '---',
    '# Cluster: request queue',
    ...formatComments('#', [
      'Each Envoy process counts separately, so divide these limits among your proxies.',
      'Overflowing requests get a 503 with x-envoy-overloaded.',
      'Requests queue only while no connection is free, so use HTTP/1.1. Over HTTP/2, max_requests rejects them.',
    ]),
    'circuit_breakers:',
    '  thresholds:',
    `    - max_pending_requests: ${rejectThreshold(queue)}`,
    `      max_requests: ${consumers} # concurrent requests`,
    `      max_connections: ${consumers} # makes excess requests queue`,
  ])
}

const action = (name: string, value: number, description: string): readonly string[] => [
  `    - name: envoy.overload_actions.${name} # ${description}`,
  '      triggers:',
  '        - name: envoy.resource_monitors.fixed_heap',
  '          threshold:',
  `            value: ${value}`,
]

/** Interval between minimum RTT measurements, in mean service times. */
const MIN_RTT_INTERVAL = 600

/** Envoy's adaptive concurrency filter. */
export function exportEnvoyAdaptive({ limit, serviceTime }: QueueExportSettings): string {
  return fileText([
    '# Envoy HTTP filter',
    ...formatComments('#', [
      'Envoy compares latency with a periodically measured minimum; Gradient2 uses a long-term average.',
      'While measuring minimum RTT, Envoy allows only min_concurrency requests and returns 503 for the rest.',
      'Headroom is always √limit and cannot be configured.',
    ]),
    'name: envoy.filters.http.adaptive_concurrency',
    'typed_config:',
    '  "@type": type.googleapis.com/envoy.extensions.filters.http.adaptive_concurrency.v3.AdaptiveConcurrency',
    '  gradient_controller_config:',
    '    sample_aggregate_percentile:',
    '      value: 50',
    '    concurrency_limit_params:',
    `      max_concurrency_limit: ${limit.maxLimit}`,
    `      concurrency_update_interval: ${formatPreciseSeconds(Math.max(100, serviceTime))}`,
    '    min_rtt_calc_params:',
    `      interval: ${formatPreciseSeconds(Math.max(30_000, MIN_RTT_INTERVAL * serviceTime))}`,
    '      request_count: 50',
    `      min_concurrency: ${limit.minLimit}`,
    '      jitter:',
    '        value: 15',
    '      buffer: # tolerated extra latency, as a percentage of minimum RTT',
    `        value: ${roundSignificant((limit.tolerance - 1) * 100)}`,
    '  enabled:',
    '    default_value: true',
    '    runtime_key: adaptive_concurrency_enabled',
  ])
}
