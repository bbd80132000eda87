import { formatNumber } from '../../base/units.ts'
import type { Experiment, Observation } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

const describeFailed = ({ growth }: Observation<typeof params>): string =>
  `${formatNumber(growth('hurt'))} of ${formatNumber(growth('hurt') + growth('legitimateOk'))}`

export const experiment: Experiment<typeof params> = {
  purpose: 'A gateway guards a service’s entrance, and sends requests to servers that work.',
  steps: [
    {
      press: 'break',
      or: ['faults'],
      watch: 'its breaker route around it',
      event: 'ejected',
      until: ({ lasted, value }) => lasted >= 4000 && value('usable') < 4 && value('usable') > 0,
    },
    {
      press: 'noisy',
      or: ['arrivalRate', 'noisyRate', 'forgedRate', 'accountsRate'],
      effect: 'add a noisy user',
      watch: 'the rate limit reject the flood',
      event: 'limited',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('limited') > 0,
    },
    { press: 'calm', ends: 1, watch: 'the rejections end', steady: 'limited', until: ({ lasted }) => lasted >= 1000 },
    {
      press: 'heal',
      ends: 0,
      effect: 'heal the backend',
      watch: 'the backend return',
      event: 'returned',
      steady: 'usable',
      until: ({ lasted, value }) => lasted >= 2000 && value('usable') === 4,
    },
  ],
  explainMiss: (_broken, _flood, _calm, _healed, whole) =>
    whole.growth('hurt') >= 0.05 * whole.growth('legitimateOk') &&
    `The gateway did not protect its users: ${describeFailed(whole)} legitimate requests failed.`,
  conclude: (_broken, _flood, _calm, _healed, whole) =>
    '**Rate limits** stop a flood before it reaches the backends, and **load balancing** avoids a broken one. ' +
    `So ${describeFailed(whole)} legitimate requests failed.`,
  notes: (broken, _flood, _calm, _healed, { growth, span }) => [
    { row: 'response', text: 'faulty backend avoided', start: broken.end },
    { row: 'result', text: `${formatNumber(growth('hurt'))} failed`, ...span },
  ],
}
