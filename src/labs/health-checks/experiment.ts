import { formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'hang',
      watch: 'a restart cure the pod',
      until: ({ growth }) => growth('restarts') > 0 && growth('container.readies') > 0,
    },
    {
      set: 'hungShare',
      to: 0.5,
      within: [0.35, 0.6],
      watch: 'restarted pods hang again',
      until: ({ growth }) => growth('restarts') >= 5,
    },
    { set: 'hungShare', to: 0, watch: 'the pods return', until: ({ value }) => value('available') >= 6 },
  ],
  conclude: (once) =>
    'Readiness takes a hung pod out of rotation, and liveness restarts it: ' +
    `that cured one hang in ${formatRoundedDuration(once.lasted)}, ` +
    'but no restart could cure a recurring one.',
}
