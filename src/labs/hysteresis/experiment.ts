import { formatCount } from '../../base/units.ts'
import type { Experiment, Observation } from '../../contract/experiment.ts'
import type { params } from './params.ts'

/** Credits the gap only if it has prevented two in three changes, without the help of another filter. */
function describeGap({ growth, isDisturbed, params: { averaged, hold, inARow } }: Observation<typeof params>): string {
  if (averaged > 1 || hold > 0 || inARow > 1) return 'With your settings,'
  if (3 * growth('changes') > growth('singleChanges')) return 'The gap must be wider than the noise:'
  return isDisturbed ? 'Your other changes count too:' : 'Noise rarely crosses the gap between two thresholds:'
}

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'noise',
      to: 0.07,
      within: [0.05, 0.08],
      or: ['noise'],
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
  conclude: (_noisy, _raised, whole) =>
    `${describeGap(whole)} your switch changed state ${formatCount(whole.growth('changes'), 'times')}, ` +
    `and a single threshold ${formatCount(whole.growth('singleChanges'), 'times')}.`,
  notes: (_noisy, _raised, { growth, span }) => [
    { row: 'response', text: `switched ${formatCount(growth('changes'), 'times')}`, ...span },
    { row: 'response', key: 'singleLane', text: `switched ${formatCount(growth('singleChanges'), 'times')}`, ...span },
  ],
}
