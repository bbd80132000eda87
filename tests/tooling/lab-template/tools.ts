import type { LabTools } from '../../../src/contract/tools.ts'
import { exporters } from './exporters.ts'
import type { params } from './params.ts'

/** The tools that load on demand. */
export const tools: LabTools<typeof params> = {
  exporters,
}
