import { definePresets } from '../../../src/contract/declare.ts'
import { PLAY } from '../../../src/contract/play.ts'
import type { params } from './params.ts'

/** The built-in scenarios. The lab opens on the first. */
export const presets = definePresets<typeof params>([
  {
    key: 'slowdown',
    title: 'Slow service',
    watch: 'Watch the bulkhead fill during a slowdown.',
    description: 'Slow requests stay in flight longer, so more new requests are rejected.',
    fault: ['slow'],
    acts: [{ at: 2000, do: 'slow' }],
    pauseAt: { part: 'machine.fills', times: 15 },
    summary: [
      'The bulkhead shed load.',
      'It rejected **{rejectionRate}** of requests, or {against.rejectionRate} with a limit of 16.',
    ],
    baseline: { title: 'with a limit of 16', set: { limit: 16 } },
    shows: { by: 20_000, parts: { 'machine.fills': 15 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description: 'A fast service that stays well below its concurrency limit.',
    params: { serviceTime: 80, limit: 8 },
    fault: ['burst'],
    shows: { by: 5000, parts: {} },
  },
])
