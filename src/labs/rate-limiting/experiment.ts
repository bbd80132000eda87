import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'background',
      to: 20,
      within: [10, 1000],
      or: ['background', 'patternCalls', 'burst'],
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
  conclude: (_bucket, log, { isDisturbed }) =>
    (log.value('bucketMost') > log.value('most') && !isDisturbed
      ? 'Both reject the excess, but a bucket spends saved tokens on a burst: it '
      : 'Both reject the excess. Under its present limits, the bucket ') +
    `allowed up to ${formatCount(log.value('bucketMost'), 'calls')} in ` +
    `a window, and the sliding log ${formatNumber(log.value('most'))}.`,
  // The peaks are those of the whole run, so the bucket's may precede the experiment.
  notes: (_bucket, log, { growth, start, value }) => [
    {
      row: 'response',
      text: `peak: bucket ${formatNumber(value('bucketMost'))}, log ${formatNumber(log.value('most'))}`,
      start: growth('bucketMost') > 0 ? start : 0,
      end: log.growth('bucketMost') > 0 ? log.end : log.start,
    },
  ],
}
