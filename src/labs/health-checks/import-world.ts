import type { ImportWorld } from '../../contract/tools.ts'
import type { params } from './params/index.ts'

/** The concurrent requests that a pod is assumed to accept, unless the load needs more. */
export const CONCURRENCY_LIMIT = 4

export const importWorld: ImportWorld<typeof params> = {
  off: {
    liveReads: 'none',
    readyReads: 'none',
    startupProbe: false,
    shallowProbes: 'none',
    outliers: false,
    panicThreshold: 0,
  },
  surroundings: {
    arrivalRate: 4,
    replicas: 2,
    patience: 4000,
    serviceTime: 300,
    sharedThreads: true,
    capacity: CONCURRENCY_LIMIT,
    startTime: 3000,
    // How often the application checks its own dependencies.
    dbInterval: 2000,
    apiInterval: 10_000,
    cacheInterval: 10_000,
    queueInterval: 10_000,
  },
}
