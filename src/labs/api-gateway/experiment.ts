import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'break',
      watch: 'its breaker route around it',
      until: ({ lasted, value }) => lasted >= 4000 && value('usable') < 4,
    },
    {
      press: 'noisy',
      watch: 'the rate limit reject the flood',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('limited') > 0,
    },
    { press: 'calm', watch: 'the rejections end', steady: 'limited', until: ({ lasted }) => lasted >= 1000 },
    {
      press: 'heal',
      watch: 'the backend return',
      steady: 'usable',
      until: ({ lasted, value }) => lasted >= 2000 && value('usable') === 4,
    },
  ],
  conclude: (_broken, _flood, _calm, { value }) =>
    'Limit first, then balance over healthy backends: the gateway rate limited ' +
    `${formatCount(value('limited'), 'requests')}, and ${formatNumber(value('hurt'))} of ` +
    `${formatNumber(value('hurt') + value('legitimateOk'))} legitimate ones failed.`,
}
