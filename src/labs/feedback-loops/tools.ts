import type { SweepMap } from '../../contract/map.ts'
import type { LabTools } from '../../contract/tools.ts'
import { sustainedRate } from '../../kits/load.ts'
import { exporters } from './exporters.ts'
import { MAX_CAPACITY, NOMINAL_CAPACITY } from './model/index.ts'
import type { params } from './params.ts'

/** Sweeps load and retry count to show whether the service recovers from a 5 s pause within a minute. */
export const recoverySweepMap: SweepMap<typeof params> = {
  key: 'map',
  title: 'Load and retries',
  x: { param: 'arrivalRate', values: [40, 60, 85, 120, 180, 260], label: 'requests per second' },
  y: { param: 'tries', values: [0, 1, 2, 3], label: 'maximum retries' },
  set: { late: 'again', loadShape: 'steady' },
  acts: [{ at: 3000, do: 'pause', with: { lasts: 5000 } }],
  seeds: [1],
  until: 68_000,
  probe: 'work',
  drawn: 68_000,
  range: [0, 17_000],
  classes: [
    { key: 'recovers', label: 'recovers', tone: 'fine', goals: [{ probe: 'recent', atLeast: 0.5 }] },
    { key: 'collapsed', label: 'still collapsed after a minute', tone: 'failed', goals: [] },
  ],
  laws: [
    {
      label: 'theory: load × (1 + retries) = capacity',
      x: (tries, { budget, waiting }) => (budget === 0 && waiting === 'fixed' ? NOMINAL_CAPACITY / (1 + tries) : NaN),
    },
  ],
}

/** The tools that load on demand. */
export const tools: LabTools<typeof params> = {
  callProbes: ['calls'],
  exporters,
  maps: [recoverySweepMap],
  loadTheory: async () => (await import('./theory.ts')).theory,
  utilization: (values) => sustainedRate(values) / (values.waiting === 'added' ? MAX_CAPACITY : NOMINAL_CAPACITY),
}
