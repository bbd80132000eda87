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
  conclude(_parted, _healed, { growth }) {
    const committed = formatCount(growth('smallSide'), 'writes')
    if (growth('smallSide') > 0 || growth('lost') > 0)
      return (
        `Writes were not safe in this run: the minority side committed ` +
        `${committed}, and ${formatCount(growth('lost'), 'committed writes')} got lost.`
      )
    return (
      'Only a leader with a quorum can commit: the minority side committed nothing, so nothing was lost. ' +
      `${formatCount(growth('unanswered'), 'writes')} timed out.`
    )
  },
  notes: (parted, _healed, { growth, span }) => [
    { row: 'response', text: `${parted.value('leaders')} leaders`, start: parted.end },
    {
      row: 'result',
      text:
        growth('lost') > 0 ? `${formatNumber(growth('lost'))} lost` : `${formatNumber(growth('unanswered'))} timed out`,
      ...span,
    },
  ],
}
