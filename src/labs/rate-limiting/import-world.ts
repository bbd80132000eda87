import type { ImportWorld } from '../../contract/tools.ts'
import type { params } from './params/index.ts'

export const importWorld: ImportWorld<typeof params> = {
  listUnused({ focus }) {
    if (focus === 'tokenBucket' || focus === 'leakyQueue') return ['limit', 'window']
    return ['capacity', 'refill', 'longestWait', 'waitingCalls', ...(focus === 'gates' ? ['limit'] : [])]
  },
  // Every call costs one token, unless a file says otherwise.
  off: { cost: 1, concurrencyLimit: 0, mappedKey: false, realIp: false, dryRun: false },
  surroundings: {
    pattern: 'bursts',
    patternCalls: 0,
    patternEvery: 4000,
    background: 2,
    gaps: 'even',
    // A token bucket has no window, so this only sets the period over which the charts count its calls.
    window: 3000,
  },
}
