import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'part',
      or: ['faults'],
      // A partition during an election isolates no leader. Other settings have been suspected by this time.
      explainMiss: ({ lasted, value }) => lasted >= 35_000 && value('leaders') < 2 && 'One side has no leader.',
      watch: 'a second leader emerge',
      // Only a partition keeps two leaders for long enough to watch them.
      until: ({ growth, substitute, lasted, value }) =>
        (substitute !== undefined || lasted >= 5000) && value('leaders') >= 2 && growth('largeSide') > 0,
    },
    {
      press: 'heal',
      ends: 0,
      watch: 'the old leader step down',
      until: ({ lasted, value }) => lasted >= 3000 && value('leaders') === 1,
    },
  ],
  conclude({ substitute }, _healed, { growth }) {
    const byMinority = growth('smallSide')
    if (growth('lost') > 0) return false
    // Another fault makes no minority side, and a write that arrived on one can commit safely after the healing.
    const outcome =
      substitute || byMinority > 0
        ? 'two nodes led at once, but no committed write was lost'
        : 'the minority side committed nothing, so nothing was lost'
    return `Only a leader with a quorum can commit: ${outcome}. ${formatCount(growth('unanswered'), 'writes')} timed out.`
  },
  report: (_parted, _healed, { growth }) =>
    `${formatCount(growth('unanswered'), 'writes')} timed out, ${formatNumber(growth('refused'))} got rejected, ` +
    `and ${formatCount(growth('lost'), 'commits')} got lost`,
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
