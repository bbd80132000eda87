import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      set: 'clients',
      to: 5000,
      within: [2000, 20000],
      watch: 'the servers refresh at once',
      until: ({ growth, lasted }) => lasted >= 2500 && growth('duplicates') >= 10,
    },
    {
      set: 'scope',
      to: 'shared',
      watch: 'the duplicates stop',
      steady: 'duplicates',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('queries') > 0,
    },
  ],
  conclude: (herd, locked) =>
    'One reader should recompute a key while the others use the cache: ' +
    `up to ${formatNumber(herd.value('mostAtOnce'))} queries ran at once, but with a shared lock, ` +
    `${formatCount(locked.growth('served'), 'reads')} needed only ${formatNumber(locked.growth('queries'))}.`,
}
