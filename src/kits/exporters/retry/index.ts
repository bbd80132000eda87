import { compared, customResource, envoySchema, TESTED_NGINX } from '../../../formats/export-evidence.ts'
import type { SharedExporter } from '../exporter.ts'
import { exportEnvoyRetry, exportIstioRetry } from './mesh.ts'
import { exportNginxRetry } from './nginx.ts'
import type { RetryPolicy } from './policy.ts'
import { exportResilience4jRetry } from './resilience4j.ts'

/** The formats with a timeout per attempt and a configurable number of attempts. */
export const retryExporters = {
  envoy: { key: 'envoy', label: 'Envoy', evidence: envoySchema, language: 'yaml', text: exportEnvoyRetry },
  istio: { key: 'istio', label: 'Istio', evidence: customResource, language: 'yaml', text: exportIstioRetry },
  resilience4j: { key: 'resilience4j', label: 'resilience4j', language: 'yaml', text: exportResilience4jRetry },
  nginx: { key: 'nginx', label: 'NGINX', evidence: compared(TESTED_NGINX), language: 'nginx', text: exportNginxRetry },
} as const satisfies Readonly<Record<string, SharedExporter<RetryPolicy>>>
