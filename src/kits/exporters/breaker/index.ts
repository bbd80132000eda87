import { compared, envoySchema, validated } from '../../../formats/export-evidence.ts'
import type { SharedExporter } from '../exporter.ts'
import { breakerLimitations } from './limitations.ts'
import { exportEnvoy, exportIstio } from './mesh.ts'
import { exportOpossum } from './opossum.ts'
import { exportPolly } from './polly.ts'
import { exportResilience4j } from './resilience4j.ts'
import type { BreakerExportSettings } from './translation.ts'

/** Exports the breaker settings for real libraries and proxies. */
export const breakerExporters: readonly SharedExporter<BreakerExportSettings>[] = [
  {
    key: 'resilience4j',
    label: 'resilience4j',
    language: 'yaml',
    text: exportResilience4j,
    limitations: breakerLimitations.resilience4j,
  },
  { key: 'polly', label: 'Polly v8', language: 'csharp', text: exportPolly, limitations: breakerLimitations.polly },
  {
    key: 'opossum',
    label: 'opossum',
    evidence: compared('opossum 9.0.0'),
    language: 'javascript',
    text: exportOpossum,
    limitations: breakerLimitations.opossum,
  },
  {
    key: 'envoy',
    label: 'Envoy',
    evidence: envoySchema,
    language: 'yaml',
    text: exportEnvoy,
    limitations: breakerLimitations.envoy,
  },
  {
    key: 'istio',
    label: 'Istio',
    evidence: validated('the Istio schema'),
    language: 'yaml',
    text: exportIstio,
    limitations: breakerLimitations.istio,
  },
]
