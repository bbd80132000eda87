import type { LabTools, Search } from '../../contract/tools.ts'
import { exporters } from './exporters.ts'
import type { params } from './params.ts'

/** A randomized search for a run that oversells. */
export const violationSearches: readonly Search<typeof params>[] = [
  {
    key: 'oversold',
    title: 'Find an oversold ticket',
    text: 'Injects partitions and shop outages until the selected strategy sells more than the stock.',
    part: 'buyer.oversells',
    acts: ['cut', 'heal', 'crash', 'restart'],
    maxActs: 4,
    varies: { rate: [5, 10, 20], gossipEvery: [100, 1000, 5000], asksBelow: [0, 3, 10] },
    until: 20_000,
    runs: 100,
    finds: { way: 'merge' },
    findsNone: { way: 'rights' },
  },
]

/** The tools that load on demand. */
export const tools: LabTools<typeof params> = {
  exporters,
  searches: violationSearches,
  loadTheory: async () => (await import('./theory.ts')).theory,
}
