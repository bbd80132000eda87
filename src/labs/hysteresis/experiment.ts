import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'noise',
      to: 0.07,
      within: [0.05, 0.08],
      watch: 'the single threshold flap',
      until: ({ growth, lasted }) => lasted >= 10_000 && growth('singleChanges') >= 4,
    },
    {
      set: 'level',
      to: 0.65,
      within: [0.64, 0.8],
      watch: 'your switch turn on and hold',
      until: ({ lasted, value }) => lasted >= 16_000 && value('changes') % 2 === 1,
    },
  ],
  conclude: (_, { value }) =>
    'Noise rarely crosses the gap between two thresholds: your switch changed state ' +
    `${formatCount(value('changes'), 'times')}, and the one with a single threshold ` +
    `${formatCount(value('singleChanges'), 'times')}.`,
}
