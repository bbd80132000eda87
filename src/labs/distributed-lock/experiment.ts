import { formatCount, formatDuration, formatRoundedDuration } from '../../base/units.ts'
import type { Experiment, Observation } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

/** A wait that is printed in milliseconds must not be rounded to tenths of a second. */
const formatWait = (wait: number): string =>
  wait < 1000 ? formatDuration(Math.round(wait)) : formatRoundedDuration(wait)

/** The probe holds the longest wait of the run, which is this crash's only if it has grown. */
const describeExpiry = ({ growth, value }: Observation<typeof params>): string =>
  growth('orphanTime') === 0 ? 'expired' : `expired ${formatWait(value('orphanTime'))} later`

export const experiment: Experiment<typeof params> = {
  purpose: 'A lock should let only one machine at a time change shared data.',
  steps: [
    {
      press: 'pause',
      repeatAfter: 6000,
      explainMiss: ({ growth }) =>
        growth('without.pausesAfterWrite') > 0 && growth('life.expires') > 0 && 'The client had already sent its data.',
      or: ['faults', 'workTime'],
      watch: 'fencing reject a write that comes too late',
      until: ({ growth }) => growth('rejected') > growth('without.rejected'),
    },
    {
      press: 'crash',
      repeatAfter: 10_000,
      pending: 'unfinished.orphanTime',
      watch: 'its lock expire',
      until: ({ growth, value }) =>
        growth('life.expires') > 0 &&
        growth('acquired') > 0 &&
        value('orphanTime') > 0 &&
        !value('unfinished.orphanTime'),
    },
  ],
  conclude: (_pause, crash, whole) =>
    `Only the newest token may write: fencing rejected ${formatCount(whole.growth('rejected'), 'writes')}. ` +
    `After the crash, the lock ${describeExpiry(crash)}.`,
  notes: (_pause, crash) => [{ row: 'response', text: describeExpiry(crash), ...crash.span }],
}
