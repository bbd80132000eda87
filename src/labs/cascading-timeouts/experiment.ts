import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'passesDeadline',
      to: false,
      watch: 'whether requests still succeed',
      // A user who has already raised the load sees the next step's overload instead.
      until: ({ growth, lasted, value }) => lasted >= 2000 && (growth('answered') > 0 || value('line') >= 5),
    },
    {
      set: 'arrivalRate',
      to: 15,
      within: [10, 25],
      or: ['arrivalRate', 'slowShare'],
      watch: 'every request time out',
      steady: 'answered',
      until: ({ lasted, params: { service }, value }) => lasted >= 3000 && service === 'running' && value('line') >= 5,
    },
    {
      set: 'passesDeadline',
      to: true,
      isComparison: true,
      watch: 'requests succeed again',
      until: ({ lasted, rate }) => lasted >= 6000 && rate('answered') >= 4,
    },
  ],
  conclude: (_light, overload, cured) =>
    overload.growth('wastedCalls') > 0 &&
    // The overload must have lasted until the deadline was propagated.
    cured.value('answered') - cured.growth('answered') - overload.value('answered') <= 1 &&
    'C worked for callers about to give up, until no request succeeded. With the deadline propagated, ' +
      `${cured.rate('answered')} of ${formatNumber(cured.rate('offered'))} per second did on average.`,
  report: (_light, _overload, { growth }) =>
    `${formatCount(growth('offered'), 'requests')} arrived and ${formatNumber(growth('answered'))} succeeded`,
  notes: (_light, overload, cured) => [
    { row: 'signal', text: 'overestimated', start: overload.end },
    { row: 'result', text: 'no success', start: overload.end },
    { row: 'result', text: `${cured.rate('answered')}/s succeeded`, ...cured.span },
  ],
}
