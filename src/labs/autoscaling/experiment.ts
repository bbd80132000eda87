import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'rate',
      to: 1500,
      within: [1000, 2000],
      watch: 'the instances follow',
      steady: 'actions',
      until: ({ lasted, value }) => lasted >= 40_000 && value('capacity') > value('offered'),
    },
    {
      set: 'lower',
      to: 0.75,
      within: [0.74, 0.8],
      watch: 'the count flap',
      until: ({ growth }) => growth('flaps') >= 4,
    },
    {
      set: 'lower',
      to: 0.35,
      within: [0.01, 0.45],
      watch: 'the count settle',
      steady: 'actions',
      until: ({ lasted }) => lasted >= 100_000,
    },
  ],
  conclude: (_, close, apart) =>
    'Each scaling action pushed the CPU past the opposite threshold, so the count flapped ' +
    `${formatCount(close.growth('flaps'), 'times')}; with a wider gap, it settled at ` +
    `${formatCount(apart.value('ready'), 'instances')}.`,
}
