import { group, ratioParam } from '../../../contract/declare.ts'
import { networkParams } from '../../../contract/network-params.ts'

/** Network and partition settings. */
export const faultParams = {
  ...networkParams(40, 0.05),
  ...group('faults', {
    cutShare: ratioParam(0.4, 'Partition size', 'Percentage of nodes on the smaller side of the next partition.', {
      min: 0.05,
      max: 0.5,
      step: 0.05,
      advanced: true,
    }),
  }),
}
