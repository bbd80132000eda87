import { formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    { set: 'passesDeadline', to: false, watch: 'a light load still succeed', until: ({ lasted }) => lasted >= 2000 },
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
      watch: 'requests succeed again',
      until: ({ lasted, rate }) => lasted >= 6000 && rate('answered') >= 4,
    },
  ],
  conclude: (_light, _overload, cured) =>
    'C worked for callers that were about to give up, so no request succeeded. ' +
    `With the deadline propagated, ${cured.rate('answered')} of ${formatNumber(cured.rate('offered'))} per second did.`,
  notes: (_light, overload, cured) => [
    { row: 'signal', text: 'overestimated', start: overload.end },
    { row: 'result', text: 'no success', start: overload.end },
    { row: 'result', text: `${cured.rate('answered')}/s succeeded`, ...cured.span },
  ],
}
