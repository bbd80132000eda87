import type { Track } from '../../contract/track.ts'
import type { GatewayWorld } from './model/world.ts'
import type { params } from './params/index.ts'

export const tracks: readonly Track<typeof params, GatewayWorld>[] = [
  {
    kind: 'lanes',
    key: 'backendLanes',
    title: 'Backends',
    looks: {
      used: { label: 'in use', fill: 'tint', tone: 'fine' },
      faulty: { label: 'faulty, in use', fill: 'hatched', tone: 'failed' },
      open: { label: 'breaker open', fill: 'solid', tone: 'failed' },
      passedOver: { label: 'ejected', fill: 'solid', tone: 'failed' },
      usedAnyway: { label: 'panic mode', fill: 'solid', tone: 'suspect' },
      onTrial: { label: 'half-open', fill: 'solid', tone: 'caution' },
    },
    markLooks: { failure: { label: 'failed attempt', shape: 'triangle', tone: 'failed' } },
    countMarks: ({ backends }, index) => backends[index]!.failedAttempts,
    count: ({ poolSize }) => poolSize,
    name: (index) => String(index + 1),
    state({ backends }, index, { guard }, now) {
      const { condition, crashedUntil, state } = backends[index]!
      if (state === 'used' && (condition !== 'healthy' || now < crashedUntil)) return 'faulty'
      return state === 'passedOver' && guard === 'breaker' ? 'open' : state
    },
  },
]
