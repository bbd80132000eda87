import type { SweepMap } from '../../contract/map.ts'
import type { LabTools } from '../../contract/tools.ts'
import { exporters } from './exporters.ts'
import type { params } from './params.ts'

/** Sweeps report interval and hotspot duration to show when leases outperform static quotas. */
export const rebalancingSweepMap: SweepMap<typeof params> = {
  key: 'map',
  title: 'Break-even map',
  x: { param: 'reportEvery', values: [500, 1000, 2000, 4000, 8000], label: 'report interval' },
  y: { param: 'moveEvery', values: [5000, 10_000, 20_000], label: 'hotspot duration' },
  set: { way: 'handed' },
  acts: [],
  seeds: [1],
  until: 120_000,
  probe: 'recent',
  drawn: 120_000,
  range: [0.6, 1],
  classes: [
    { key: 'pays', label: 'better than static quotas', tone: 'fine', goals: [{ probe: 'gain', atLeast: 0.02 }] },
    { key: 'draw', label: 'same as static quotas', tone: 'caution', goals: [{ probe: 'gain', atLeast: -0.02 }] },
    { key: 'costs', label: 'worse than static quotas', tone: 'failed', goals: [] },
  ],
  laws: [
    {
      label: 'measured break-even: 0.4 × hotspot duration',
      x: (moveEvery, { hears, extra, rate, crowd, budget }) =>
        hears === 'wanted' && extra === 0 && crowd === 4 && budget === 5 * rate ? 0.4 * moveEvery : NaN,
    },
  ],
}

/** The tools that load on demand. */
export const tools: LabTools<typeof params> = {
  exporters,
  maps: [rebalancingSweepMap],
  loadTheory: async () => (await import('./theory.ts')).theory,
  utilization: ({ budget, crowd, rate }) => (rate * (3 + crowd)) / budget,
}
