import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'background',
      to: 20,
      within: [10, 1000],
      watch: 'the bucket run empty',
      until: ({ growth, lasted }) => lasted >= 4000 && growth('refused') > 0,
    },
    {
      set: 'focus',
      to: 'slidingLog',
      watch: 'it limit the same calls',
      until: ({ growth, lasted }) => lasted >= 4000 && growth('refused') > 0,
    },
  ],
  conclude: (bucket, log) =>
    'Both limiters reject the excess, but a bucket spends saved tokens on a burst: ' +
    `it allowed up to ${formatCount(bucket.value('most'), 'calls')} in a window, ` +
    `and the sliding log ${formatNumber(log.value('most'))}.`,
}
