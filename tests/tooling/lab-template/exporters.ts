import type { Exporter } from '../../../src/contract/tools.ts'
import type { params } from './params.ts'

/** Exports the current parameters as configuration for real systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  {
    key: 'resilience4j',
    label: 'resilience4j',
    language: 'yaml',
    text: ({ limit }) => `resilience4j.bulkhead:\n  instances:\n    backend:\n      maxConcurrentCalls: ${limit}\n`,
  },
]
