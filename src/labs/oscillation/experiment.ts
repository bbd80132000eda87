import { formatRounded } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'delay',
      to: 2000,
      within: [1500, 3000],
      or: ['delay'],
      watch: 'the instance count swing',
      until: ({ growth, lasted, value }) => lasted >= 20_000 && growth('turns') >= 2 && value('swing') > 50,
    },
    {
      set: 'cure',
      to: 'waits',
      isComparison: true,
      watch: 'the count settle',
      until: ({ value }) => value('swing') < 2,
    },
  ],
  claimsRecovery: true,
  rangeOf: 'ready',
  // The cooldown gets no credit for a swing that had already died down.
  conclude: (_delayed, { growth, range }) =>
    growth('swing') < -25 &&
    'With old metrics, the controller corrects one error repeatedly: ' +
      `the count swung from ${range.map(formatRounded).join(' to ')}, until a cooldown settled it.`,
  report: (_delayed, { range }) =>
    `the count ranged from ${range.map(formatRounded).join(' to ')} during the two steps`,
  notes: (delayed, { end, range, start }) => [
    { row: 'signal', text: `swung ${range.map(formatRounded).join(' to ')}`, start: delayed.start, end: start },
    { row: 'signal', text: 'settled', start: end },
  ],
}
