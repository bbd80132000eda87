import { formatCount, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'delay',
      to: 2000,
      within: [1500, 3000],
      watch: 'the instance count swing',
      until: ({ lasted, value }) => lasted >= 20_000 && value('swing') > 50,
    },
    { set: 'cure', to: 'waits', watch: 'the count settle', until: ({ value }) => value('swing') < 2 },
  ],
  conclude: (delayed, cured) =>
    'With old metrics, the controller corrects the same error repeatedly: the count swung by ' +
    `${formatCount(Math.round(delayed.value('swing')), 'instances')}, until a cooldown settled it ` +
    `within ${formatRoundedDuration(cured.lasted)}.`,
}
