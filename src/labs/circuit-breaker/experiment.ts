import { formatCount, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    { press: 'kill', watch: 'the breaker open', until: ({ growth }) => growth('without.rejected') >= 5 },
    { press: 'heal', watch: 'probes close the breaker', until: ({ growth }) => growth('machine.closes') > 0 },
  ],
  conclude: (_, recovery) =>
    `After repeated failures, the breaker rejected ${formatCount(recovery.value('without.rejected'), 'calls')} ` +
    `without a wait, and probes closed it ${formatRoundedDuration(recovery.lasted)} after the backend recovered.`,
}
