import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm: ({ other, own }) =>
    own['swings']! - other['swings']! >= (own['rejected']! - other['rejected']!) / 2 &&
    'The controller should match capacity to load, but it acted on old metrics and overcorrected.',
  explainNoGain: ({ other, params }) =>
    params.cure === 'none' &&
    other['rejected']! < 1 &&
    'A fixed number of instances served every request, so the controller was not needed. ' +
      'It adds capacity when the load rises.',
}
