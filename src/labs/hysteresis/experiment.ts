import { formatCount } from '../../base/units.ts'
import type { Experiment, Observation } from '../../contract/experiment.ts'
import type { params } from './params.ts'

const describeChanges = ({ growth }: Observation<typeof params>): string =>
  `your switch changed ${formatCount(growth('changes'), 'times')}, ` +
  `and a single threshold ${formatCount(growth('singleChanges'), 'times')}`

const hasHelped = ({ growth }: Observation<typeof params>): boolean => 3 * growth('changes') <= growth('singleChanges')

const isGapNarrow = ({ params: { band, noise } }: Observation<typeof params>): boolean => band <= noise

export const experiment: Experiment<typeof params> = {
  purpose: 'Hysteresis keeps a switch from flipping at every small change, as in a thermostat.',
  steps: [
    {
      set: 'noise',
      to: 0.07,
      within: [0.05, 0.08],
      or: ['noise'],
      effect: 'make the readings noisy',
      watch: 'the single threshold flap',
      until: ({ growth, lasted }) => lasted >= 10_000 && growth('singleChanges') >= 4,
    },
    {
      set: 'level',
      to: 0.65,
      within: [0.64, 0.8],
      effect: 'make the pool 65% busy',
      watch: 'your switch turn on and hold',
      until: ({ lasted, value }) => lasted >= 16_000 && value('changes') % 2 === 1,
    },
  ],
  explainMiss: (_noisy, _raised, whole) =>
    !hasHelped(whole) && !isGapNarrow(whole) && `The gap did not help much: ${describeChanges(whole)}.`,
  conclude(_noisy, _raised, whole) {
    if (!hasHelped(whole)) return `The gap must be wider for this noise: ${describeChanges(whole)}.`
    const lesson = isGapNarrow(whole) ? 'Even with a narrow gap, it flapped less' : 'Noise rarely crosses the gap'
    return `${lesson}: ${describeChanges(whole)}.`
  },
  notes: (_noisy, _raised, { growth, span }) => [
    { row: 'response', text: `switched ${formatCount(growth('changes'), 'times')}`, ...span },
    { row: 'response', key: 'singleLane', text: `switched ${formatCount(growth('singleChanges'), 'times')}`, ...span },
  ],
}
