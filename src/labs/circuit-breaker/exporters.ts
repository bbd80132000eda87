import type { Exporter } from '../../contract/tools.ts'
import { breakerExporters } from '../../kits/exporters/breaker/index.ts'
import type { params } from './params/index.ts'

/** The lab's parameters have the names that the shared exporters expect. */
export const exporters: readonly Exporter<typeof params>[] = breakerExporters
