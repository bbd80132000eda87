import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

export const experiment: Experiment<typeof params> = {
  purpose: 'A deadline tells each service when the user gives up, so that no work is wasted.',
  steps: [
    {
      set: 'passesDeadline',
      to: false,
      effect: 'stop passing deadlines on',
      watch: 'whether requests still succeed',
      // A user who has already raised the load sees the next step's overload instead.
      until: ({ growth, lasted, value }) => lasted >= 2000 && (growth('answered') > 0 || value('line') >= 5),
    },
    {
      set: 'arrivalRate',
      to: 15,
      within: [10, 25],
      or: ['arrivalRate', 'slowShare'],
      effect: 'send 15 requests a second',
      watch: 'every request time out',
      event: 'abandoned',
      steady: 'answered',
      until: ({ lasted, params: { service }, value }) => lasted >= 3000 && service === 'running' && value('line') >= 5,
    },
    {
      set: 'passesDeadline',
      to: true,
      isComparison: true,
      effect: 'pass deadlines on',
      watch: 'requests succeed again',
      until: ({ lasted, rate }) => lasted >= 6000 && rate('answered') >= 4,
    },
  ],
  explainMiss(_light, overload, cured) {
    if (overload.growth('wastedCalls') === 0)
      return 'Requests timed out, but C did not finish work for callers that had given up.'
    const succeededMeanwhile = cured.value('answered') - cured.growth('answered') - overload.value('answered')
    return (
      succeededMeanwhile > 1 &&
      'Requests were already succeeding again, so this run does not show that the deadline helped.'
    )
  },
  conclude: (_light, _overload, cured) =>
    'Calls queue for longer than their timeout, so **C works only for callers that have given up**. ' +
    `With a shared deadline it skips those, and ${cured.rate('answered')} requests/s succeeded on average.`,
  notes: (_light, overload, cured) => [
    { row: 'signal', text: 'overestimated', start: overload.end },
    { row: 'result', text: 'no success', start: overload.end },
    { row: 'result', text: `${cured.rate('answered')}/s succeeded`, ...cured.span },
  ],
}
