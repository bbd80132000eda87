import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'kill',
      watch: 'which strategies replace them',
      until: ({ lasted, value }) => lasted >= 10_000 && value('wrongPush') >= value('wrongWatch') + 6,
    },
    {
      press: 'resume',
      watch: 'a new command repair Push',
      until: ({ lasted, value }) => lasted >= 2000 && value('wrongPush') === 0,
    },
  ],
  conclude: ({ value }) =>
    `Let agents reconcile: push left ${formatCount(value('wrongPush'), 'agents')} out of sync until the next change, ` +
    `against ${value('wrongPull')} with pull and ${value('wrongWatch')} with watch.`,
}
