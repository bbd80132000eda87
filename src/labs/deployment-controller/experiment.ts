import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'breakVersion',
      watch: 'the canary roll back',
      until: ({ growth, value }) => growth('hurt') > 0 && value('rolledBack') === 1,
    },
    {
      press: 'fixVersion',
      watch: 'for a release that completes',
      until: ({ growth }) => growth('machine.completes') > 0,
    },
  ],
  conclude: (broken) =>
    'Test a release on a share of the traffic: the canary was rolled back after it affected ' +
    `${formatCount(broken.growth('hurt'), 'users')}, and the fixed version was promoted.`,
}
