import { formatNumber } from '../../base/units.ts'
import type { Experiment, Observation } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

/** Whether a setting other than the propagation may account for the recovery. */
const differOtherwise = (before: Observation<typeof params>, after: Observation<typeof params>): boolean =>
  JSON.stringify({ ...before.params, passesDeadline: true }) !== JSON.stringify(after.params)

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
  conclude: (_light, overload, cured) =>
    (differOtherwise(overload, cured)
      ? 'No request succeeded at first. After you propagated the deadline and changed other settings, '
      : 'C worked for callers that were about to give up, so no request succeeded. With the deadline propagated, ') +
    `${cured.rate('answered')} of ${formatNumber(cured.rate('offered'))} per second did.`,
  notes: (_light, overload, cured) => [
    { row: 'signal', text: 'overestimated', start: overload.end },
    { row: 'result', text: 'no success', start: overload.end },
    { row: 'result', text: `${cured.rate('answered')}/s succeeded`, ...cured.span },
  ],
}
