import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain: ({ other, own }) =>
    other['failed']! < 1 &&
    own['failed']! < 1 &&
    'No request failed even with a fixed number of instances. ' +
      'Autoscaling helps when the load exceeds their capacity for longer than a startup takes.',
}
