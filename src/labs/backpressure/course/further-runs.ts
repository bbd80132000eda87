import type { FurtherRuns } from '../../../course/model/further-run.ts'
import { staysGreen } from './tasks.ts'

export const furtherRuns: FurtherRuns = {
  designs: {
    lossless: [staysGreen(100)],
    busy: [staysGreen(100)],
  },
}
