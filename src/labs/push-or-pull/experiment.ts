import { formatCount, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'kill',
      or: ['lifetime', 'loss'],
      watch: 'which strategies replace them',
      // Every strategy is out of sync just after a change.
      until: ({ lasted, value }) =>
        lasted >= 10_000 && !(value('sinceChange') < 2000) && value('wrongPush') >= value('wrongWatch') + 6,
    },
    {
      press: 'resume',
      ends: 0,
      isCleanup: true,
      watch: 'a new command repair Push',
      until: ({ lasted, value }) => lasted >= 2000 && value('wrongPush') === 0,
    },
  ],
  conclude: ({ end, params: { loss }, start, value }) =>
    value('wrongPull') < value('wrongPush') &&
    `Let agents reconcile: ${loss > 0 ? 'with message loss' : `after ${formatRoundedDuration(end - start)}`}, ` +
      `push had ${formatCount(value('wrongPush'), 'agents')} out of sync, ` +
      `against ${value('wrongPull')} with pull and ${value('wrongWatch')} with watch.`,
  report: ({ value }) =>
    `as step 1 ended, push had ${formatCount(value('wrongPush'), 'agents')} out of sync, ` +
    `pull ${value('wrongPull')} and watch ${value('wrongWatch')}`,
  notes: ({ end, value }) => [
    { row: 'result', key: 'wrongPush', text: `${value('wrongPush')} left out of sync`, start: end },
  ],
}
