import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: ({ cure }) =>
    cure === 'none'
      ? 'The controller matches the capacity to the load.'
      : 'This mitigation keeps a controller from overcorrecting on old metrics.',
  explainHarm: ({ other, own }) =>
    own['swings']! - other['swings']! >= Math.max(1, own['rejected']! - other['rejected']!) / 2 && [
      'The controller acted on old metrics and overcorrected.',
      'swings',
    ],
}
