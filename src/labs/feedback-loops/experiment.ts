import { formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'arrivalRate',
      to: 200,
      within: [170, 260],
      watch: 'whether the service keeps up',
      // An overshoot starts the next step's storm, which a lower rate would not end.
      until: ({ lasted, rate, value }) =>
        lasted >= 2000 && (rate('answered') > 0.9 * rate('calls') || value('recent') < 0.1),
    },
    {
      press: 'pause',
      or: ['arrivalRate'],
      repeatAfter: 20_000,
      explainMiss: ({ lasted, value }) =>
        lasted >= 8000 && value('recent') > 0.9 && 'The service recovered from that pause.',
      watch: 'a retry storm outlast the pause',
      until: ({ growth, lasted, value }) =>
        lasted >= 7000 && value('pending') > 0 && value('recent') < 0.1 && growth('repeated') > 0,
    },
    {
      set: 'late',
      to: 'limit',
      isComparison: true,
      watch: 'the storm end',
      until: ({ value }) => value('recent') > 0.9,
    },
    {
      set: 'arrivalRate',
      to: 400,
      within: [330, 550],
      watch: 'the throttle shed the excess',
      until: ({ lasted, rate, value }) => lasted >= 5000 && rate('answered') > 0.9 * value('capacity'),
    },
  ],
  claimsRecovery: true,
  // The throttle gets no credit for a storm that was already ending when it came.
  conclude: (_calm, _storm, cured, overload, whole) =>
    cured.growth('recent') > 0.5 &&
    `${formatNumber(whole.growth('repeated'))} retries amplified the failure, but a throttle stabilized ` +
      `the service at a mean of ${overload.rate('answered')} successes/s, of a possible ${overload.value('capacity')}.`,
  report: (_calm, _storm, _cured, _overload, { growth }) => `clients sent ${formatNumber(growth('repeated'))} retries`,
  notes: (_calm, storm, _cured, overload) => [
    { row: 'response', text: 'retry storm', start: storm.end },
    { row: 'response', text: 'excess throttled', ...overload.span },
    { row: 'result', text: `${overload.rate('answered')}/s served`, ...overload.span },
  ],
}
