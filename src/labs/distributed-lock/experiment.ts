import { formatCount, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'pause',
      // A holder that has already sent its write is paused in vain.
      repeatAfter: 6000,
      watch: 'fencing reject its late write',
      until: ({ growth }) => growth('rejected') > growth('without.rejected'),
    },
    {
      press: 'crash',
      repeatAfter: 10_000,
      watch: 'its lock expire',
      until: ({ growth, value }) => growth('life.expires') > 0 && growth('acquired') > 0 && value('orphanTime') > 0,
    },
  ],
  conclude: (_, crash) =>
    'A lock lasts only for its TTL, and only the newest token may write: ' +
    `fencing rejected ${formatCount(crash.value('rejected'), 'writes')}, ` +
    `and the lock expired ${formatRoundedDuration(crash.value('orphanTime'))} after its holder crashed.`,
}
