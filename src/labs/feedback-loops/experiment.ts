import { formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'arrivalRate',
      to: 200,
      within: [170, 260],
      watch: 'the service keep up',
      until: ({ lasted }) => lasted >= 2000,
    },
    {
      press: 'pause',
      or: ['arrivalRate'],
      repeatAfter: 20_000,
      watch: 'a retry storm outlast the pause',
      until: ({ growth, lasted, value }) =>
        lasted >= 7000 && value('pending') > 0 && value('recent') < 0.1 && growth('repeated') > 0,
    },
    { set: 'late', to: 'limit', watch: 'the storm end', until: ({ value }) => value('recent') > 0.9 },
    {
      set: 'arrivalRate',
      to: 400,
      within: [330, 550],
      watch: 'the throttle shed the excess',
      until: ({ lasted, rate, value }) => lasted >= 5000 && rate('answered') > 0.9 * value('capacity'),
    },
  ],
  conclude: (_calm, _storm, _cured, overload, whole) =>
    whole.isDisturbed
      ? `Your other changes count too: clients sent ${formatNumber(whole.growth('repeated'))} retries. ` +
        `With a throttle, the final overload had ${overload.rate('answered')} successes per second.`
      : `${formatNumber(whole.growth('repeated'))} retries amplified the failure, but a throttle stabilized ` +
        `the service at ${overload.rate('answered')} successes per second, of a possible ${overload.value('capacity')}.`,
  notes: (_calm, storm, _cured, overload) => [
    { row: 'response', text: 'retry storm', start: storm.end },
    { row: 'response', text: 'excess throttled', ...overload.span },
    { row: 'result', text: `${overload.rate('answered')}/s served`, ...overload.span },
  ],
}
