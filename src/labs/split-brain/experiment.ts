import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'part',
      watch: 'a second leader emerge',
      until: ({ growth, lasted, value }) => lasted >= 5000 && value('leaders') >= 2 && growth('largeSide') > 0,
    },
    {
      press: 'heal',
      watch: 'the old leader step down',
      until: ({ lasted, value }) => lasted >= 3000 && value('leaders') === 1,
    },
  ],
  conclude: (_, { value }) =>
    'Only a leader with a quorum can commit: the minority side committed ' +
    `${formatCount(value('smallSide'), 'writes')} and healing lost ${formatNumber(value('lost'))}, ` +
    `at the cost of ${formatCount(value('unanswered'), 'timeouts')} and ${formatCount(value('refused'), 'rejections')}.`,
}
