import { formatCount, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'loss',
      to: 0.7,
      within: [0.6, 0.75],
      watch: 'for a rumor that misses a node',
      until: ({ growth }) => growth('without.missed') > 0,
    },
    {
      set: 'loss',
      to: 0,
      within: [0, 0.2],
      watch: 'a rumor reach every node',
      until: ({ growth, value }) => growth('rumor.begins') > 0 && value('informed') === 1,
    },
  ],
  conclude: (lossy, healed) =>
    'Each node repeats an update to random peers, which is fast but not certain: ' +
    `a rumor reached all in ${formatRoundedDuration(healed.value('timeToAll'))}, ` +
    `but under heavy loss one missed ${formatCount(lossy.growth('without.missed'), 'nodes')}.`,
}
