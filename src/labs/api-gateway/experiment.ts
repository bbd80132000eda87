import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'break',
      or: ['faults'],
      watch: 'its breaker route around it',
      until: ({ lasted, value }) => lasted >= 4000 && value('usable') < 4 && value('usable') > 0,
    },
    {
      press: 'noisy',
      or: ['arrivalRate', 'noisyRate', 'forgedRate', 'accountsRate'],
      watch: 'the rate limit reject the flood',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('limited') > 0,
    },
    { press: 'calm', ends: 1, watch: 'the rejections end', steady: 'limited', until: ({ lasted }) => lasted >= 1000 },
    {
      press: 'heal',
      ends: 0,
      watch: 'the backend return',
      steady: 'usable',
      until: ({ lasted, value }) => lasted >= 2000 && value('usable') === 4,
    },
  ],
  conclude: (_broken, _flood, _calm, _healed, { growth }) =>
    growth('hurt') < 0.05 * growth('legitimateOk') &&
    `Limit first, then balance over healthy backends: in steps 1 to 4, ` +
      `${formatCount(growth('limited'), 'requests')} hit a limit and ` +
      `${formatNumber(growth('hurt'))} of ${formatNumber(growth('hurt') + growth('legitimateOk'))} legitimate ones failed.`,
  report: (_broken, _flood, _calm, _healed, { growth }) =>
    `${formatNumber(growth('hurt'))} of ${formatNumber(growth('hurt') + growth('legitimateOk'))} legitimate requests failed`,
  notes: (broken, _flood, _calm, _healed, { growth, span }) => [
    { row: 'response', text: 'faulty backend avoided', start: broken.end },
    { row: 'result', text: `${formatNumber(growth('hurt'))} failed`, ...span },
  ],
}
