import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  purpose: 'How clients react to failure can calm an overloaded service, or keep it down.',
  steps: [
    {
      set: 'arrivalRate',
      to: 200,
      within: [170, 260],
      effect: 'send 200 requests a second',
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
      event: 'storm',
      until: ({ growth, lasted, value }) =>
        lasted >= 7000 && value('pending') > 0 && value('recent') < 0.1 && growth('repeated') > 0,
    },
    {
      set: 'late',
      to: 'limit',
      isComparison: true,
      effect: 'make clients throttle',
      watch: 'the storm end',
      until: ({ value }) => value('recent') > 0.9,
    },
    {
      set: 'arrivalRate',
      to: 400,
      within: [330, 550],
      effect: 'send 400 requests a second',
      watch: 'the throttle shed the excess',
      until: ({ lasted, rate, value }) => lasted >= 5000 && rate('answered') > 0.9 * value('capacity'),
    },
  ],
  explainMiss: (_calm, _storm, cured) =>
    cured.growth('recent') <= 0.5 &&
    'The retry storm was already ending, so this run does not show that the throttle ended it.',
  conclude: (_calm, _storm, _cured, overload) =>
    'It can do either. **Retries amplify** a failure, because they add load: they kept the service down. ' +
    `**A throttle stabilizes**, because it removes load: ${overload.rate('answered')} requests/s succeeded.`,
  notes: (_calm, storm, _cured, overload) => [
    { row: 'response', text: 'retry storm', start: storm.end },
    { row: 'response', text: 'excess throttled', ...overload.span },
    { row: 'result', text: `${overload.rate('answered')}/s served`, ...overload.span },
  ],
}
