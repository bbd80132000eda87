import { formatCount, formatNumber } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params.ts'

const describeQueries = (count: number): string => (count === 1 ? '1 query' : `${formatNumber(count)} queries`)

export const experiment: Experiment<typeof params> = {
  purpose: 'Coalescing lets one request refill a cache, so that the rest need no database query.',
  steps: [
    {
      set: 'clients',
      to: 5000,
      within: [2000, 20000],
      or: ['faults', 'clients', 'stampede'],
      effect: 'use 5,000 clients',
      watch: 'the servers refresh at once',
      event: 'duplicated',
      until: ({ growth, lasted }) => lasted >= 2500 && growth('duplicates') >= 10,
    },
    {
      set: 'scope',
      to: 'shared',
      isComparison: true,
      effect: 'share one lock among servers',
      watch: 'the duplicates stop',
      steady: 'duplicates',
      until: ({ growth, lasted }) => lasted >= 3000 && growth('queries') > 0,
    },
  ],
  explainMiss: (_herd, _locked, { growth }) =>
    growth('without.failed') > 0 &&
    `The shared lock stopped the duplicate queries, but not every reader was served: ` +
      `${formatCount(growth('without.failed'), 'reads')} failed.`,
  conclude: (_herd, locked) =>
    '**One request should recompute it**, while the others get the cached value or wait for the new one. ' +
    `With a shared lock, ${formatCount(locked.growth('served'), 'reads')} ` +
    `needed ${describeQueries(locked.growth('queries'))}.`,
  notes: (_herd, locked, whole) => [
    {
      row: 'response',
      text: `${formatNumber(whole.growth('duplicates'))} duplicates`,
      start: whole.start,
      end: locked.span.start,
    },
    { row: 'response', text: `${formatNumber(locked.growth('duplicates'))} duplicates`, ...locked.span },
  ],
}
