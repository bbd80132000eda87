import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'cooldownUp',
    when: ({ cooldownFrom, cooldownUp, policy, startUp }) =>
      policy === 'thresholds' && cooldownFrom === 'decision' && cooldownUp < startUp,
    text: 'A cooldown shorter than the {startUp} startup time scales up repeatedly for the same shortage.',
    failure: { probe: 'starting', atLeast: 3 },
    until: 600_000,
    message: 'Three instances were launched before the first one was ready.',
    example: { loadShape: 'steady', rate: 450, startUp: 60_000, cooldownUp: 0 },
    fix: { cooldownUp: 300_000 },
  },
  {
    param: 'maxInstances',
    // A small cluster is a fault that users choose. The default one only limits very large groups.
    when: ({ maxInstances, places }) => places >= 200 && places < maxInstances,
    text: 'The cluster fits only {places}, so any others stay pending. Raise Cluster capacity in the advanced settings.',
    failure: { probe: 'pending', atLeast: 1 },
    until: 300_000,
    message: 'The cluster was full, so instances stayed pending.',
    example: { policy: 'hpa', loadShape: 'steady', rate: 10_000, capacity: 50, startInstances: 100, maxInstances: 500 },
    fix: { places: 1000 },
  },
]
