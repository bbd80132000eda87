import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'breakVersion',
      or: ['newErrors', 'leakAfter', 'surprise'],
      watch: 'the canary roll back',
      until: ({ growth, value }) => growth('hurt') > 0 && value('rolledBack') === 1,
    },
    {
      press: 'fixVersion',
      ends: 0,
      watch: 'for a release that completes',
      until: ({ growth }) => growth('machine.completes') > 0,
    },
  ],
  conclude: (_broken, fixed, whole) =>
    'Test a release on a share of the traffic: ' +
    (whole.growth('machine.completes') > fixed.growth('machine.completes')
      ? 'these settings did not catch every bad one. '
      : 'the bad one was rolled back, and the fixed one promoted. ') +
    (whole.growth('overCapacity') > 0
      ? `Overload hit ${formatCount(whole.growth('overCapacity'), 'users')}.`
      : `Errors affected ${formatCount(whole.growth('hurt'), 'users')}.`),
  notes: (broken, fixed) => [
    { row: 'response', text: 'rolled back', start: broken.end },
    { row: 'response', text: 'promoted', start: fixed.end },
  ],
}
