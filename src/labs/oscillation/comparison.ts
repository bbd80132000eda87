import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: ({ cure }) =>
    cure === 'none'
      ? 'The controller adds capacity when the load rises.'
      : 'This mitigation keeps a controller from overcorrecting on old metrics.',
  explainHarm: ({ other, own }) =>
    own['swings']! - other['swings']! >= Math.max(1, own['rejected']! - other['rejected']!) / 2 && [
      'The controller acted on old metrics and overcorrected.',
      'swings',
    ],
}
