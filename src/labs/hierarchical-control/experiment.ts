import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'crowd',
      to: 6,
      within: [5, 8],
      watch: 'the quota follow the load',
      until: ({ growth, lasted }) => lasted >= 8000 && growth('byHanded') > growth('byOwn'),
    },
    {
      set: 'way',
      to: 'central',
      watch: 'every request ask the parent',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('questions') > 0,
    },
    {
      set: 'way',
      to: 'handed',
      watch: 'the messages fall',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('reports') > 0,
    },
  ],
  conclude: (hotspot, central, leased) =>
    'Divide the budget globally, and admit locally: each second, ' +
    `leases served ${formatCount(hotspot.rate('byHanded') - hotspot.rate('byOwn'), 'more requests')} than static quotas, ` +
    `with ${formatCount(Math.round(leased.value('messages')), 'messages')} ` +
    `instead of a central limit’s ${formatNumber(Math.round(central.value('messages')))}.`,
}
