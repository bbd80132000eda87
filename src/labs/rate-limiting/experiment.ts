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
  // A peak restarts when its limits change.
  rangeOf: 'bucketMost',
  conclude: (_bucket, log, { range: [, peak] }) =>
    peak === log.value('bucketMost') &&
    peak > log.value('most') &&
    'Both reject the excess, but a bucket spends saved tokens on a burst: ' +
      `it allowed up to ${formatCount(peak, 'calls')} in a window, and the sliding log ${formatNumber(log.value('most'))}.`,
  report: (_bucket, log, { range: [, peak] }) =>
    peak > log.value('bucketMost')
      ? `the bucket allowed up to ${formatCount(peak, 'calls')} in a window before its limits last changed`
      : `as step 2 ended, the bucket’s peak was ${formatCount(peak, 'calls')} in a window, ` +
        `and the log’s ${formatNumber(log.value('most'))}`,
  // The peaks are those of the whole run, so the bucket's may precede the experiment.
  notes: (_bucket, log, { growth, range: [, peak], start }) => [
    {
      row: 'response',
      text: `peak: bucket ${formatNumber(peak)}, log ${formatNumber(log.value('most'))}`,
      start: growth('bucketMost') > 0 ? start : 0,
      end: log.growth('bucketMost') > 0 ? log.end : log.start,
    },
  ],
}
