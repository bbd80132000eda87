import { COMPARED_ONCE, compared, envoySchema, TESTED_NGINX } from '../../../formats/export-evidence.ts'
import type { SharedExporter } from '../exporter.ts'
import { exportEnvoyGlobal, exportEnvoyLocal } from './envoy.ts'
import { exportKong } from './kong.ts'
import { exportBucket4j, exportGoRate, exportResilience4j } from './libraries.ts'
import type { limiterLimitations } from './limitations.ts'
import { exportNginx } from './nginx.ts'
import { exportRateLimiterFlexible } from './rate-limiter-flexible.ts'
import type { LimiterSettings } from './settings.ts'

/** An exporter that takes normalised limiter settings. */
export interface LimiterExporter extends SharedExporter<LimiterSettings> {
  readonly key: keyof typeof limiterLimitations
}

/** Exporters for real proxies and rate limiting libraries. */
export const limiterExporters: readonly LimiterExporter[] = [
  { key: 'nginx', label: 'NGINX', evidence: compared(TESTED_NGINX), language: 'nginx', text: exportNginx },
  { key: 'envoyLocal', label: 'Envoy local', evidence: envoySchema, language: 'yaml', text: exportEnvoyLocal },
  { key: 'envoyGlobal', label: 'Envoy global', language: 'yaml', text: exportEnvoyGlobal },
  { key: 'kong', label: 'Kong', language: 'yaml', text: exportKong },
  {
    key: 'rateLimiterFlexible',
    label: 'rate-limiter-flexible',
    evidence: compared('rate-limiter-flexible 11.6', COMPARED_ONCE),
    language: 'javascript',
    text: exportRateLimiterFlexible,
  },
  { key: 'bucket4j', label: 'bucket4j', language: 'java', text: exportBucket4j },
  { key: 'goRate', label: 'x/time/rate', language: 'go', text: exportGoRate },
  { key: 'resilience4j', label: 'resilience4j', language: 'yaml', text: exportResilience4j },
]
