import type { Exporter } from '../../../contract/tools.ts'
import { callPolicyFormats } from '../../../kits/exporters/call-policy.ts'
import type { params } from '../params/index.ts'
import { createLimitationLister } from './limitations.ts'

/** Exports the timeout and retry policy of one hop. */
export const callPolicyExporters: readonly Exporter<typeof params>[] = callPolicyFormats.map((format) => ({
  ...format,
  limitations: createLimitationLister(format.key),
}))
