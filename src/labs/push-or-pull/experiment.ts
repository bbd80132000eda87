import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  purpose: 'Machines stay up to date by being sent each change, or by asking regularly.',
  steps: [
    {
      press: 'kill',
      effect: 'kill workers and stop changes',
      or: ['lifetime', 'loss'],
      watch: 'which strategies replace them',
      event: 'reconciled',
      // Every strategy is out of sync just after a change.
      until: ({ lasted, value }) =>
        lasted >= 10_000 && !(value('sinceChange') < 2000) && value('wrongPush') >= value('wrongWatch') + 6,
    },
    {
      press: 'resume',
      effect: 'stop killing and resume changes',
      ends: 0,
      isCleanup: true,
      watch: 'a new command repair Push',
      until: ({ lasted, value }) => lasted >= 2000 && value('wrongPush') === 0,
    },
  ],
  explainMiss: ({ value }) =>
    value('wrongPull') >= value('wrongPush') &&
    `Pull did no better than push: it had ${formatCount(value('wrongPull'), 'agents')} out of sync, ` +
      `and push had ${value('wrongPush')}.`,
  conclude: ({ value }) =>
    '**Let each agent pull the desired state and reconcile.** Push acts only on a change, ' +
    `so the fault left ${formatCount(value('wrongPush'), 'agents')} out of sync, against ${value('wrongPull')} with pull.`,
  notes: ({ end, value }) => [
    { row: 'result', key: 'wrongPush', text: `${value('wrongPush')} left out of sync`, start: end },
  ],
}
