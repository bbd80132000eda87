import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'
import { staysGreen } from './tasks.ts'

export const further: FurtherDesignChecks = {
  lossless: [staysGreen(100)],
  busy: [staysGreen(100)],
}
