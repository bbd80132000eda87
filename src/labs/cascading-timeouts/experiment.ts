import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    { set: 'passesDeadline', to: false, watch: 'a light load still succeed', until: ({ lasted }) => lasted >= 2000 },
    {
      set: 'arrivalRate',
      to: 15,
      within: [10, 25],
      watch: 'every request time out',
      steady: 'answered',
      until: ({ lasted }) => lasted >= 3000,
    },
    {
      set: 'passesDeadline',
      to: true,
      watch: 'requests succeed again',
      until: ({ lasted, rate }) => lasted >= 6000 && rate('answered') >= 4,
    },
  ],
  conclude: (_light, _overload, cured) =>
    'C worked on calls whose callers were about to give up, so no request succeeded; ' +
    `with the deadline propagated, ${cured.rate('answered')} of ${cured.rate('offered')} per second did.`,
}
