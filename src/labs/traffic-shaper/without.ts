import { defineWithout } from '../../contract/without.ts'
import { MBIT, type ShaperWorld, UPLOADS, VIDEO } from './model/world.ts'
import type { params } from './params.ts'

/** The same traffic through one FIFO queue. */
export const without = defineWithout<typeof params, ShaperWorld>({
  name: ({ scheduler }) =>
    scheduler === 'priority' || scheduler === 'fifo'
      ? 'priorities'
      : scheduler === 'htb'
        ? 'traffic classes'
        : 'fair queueing',
  set: { scheduler: 'fifo' },
  hint: ({ uploads }) => (uploads === 0 ? 'Start some uploads.' : ''),
  gains: {
    degraded: {
      label: 'Time with degraded calls',
      text: 'the calls were degraded for {n}',
      read: ({ calls }) => calls.degradedTime,
      unit: 'ms',
      margin: 500,
      isNoisy: true,
    },
  },
  prices: {
    video: {
      label: 'Video delivered (Mbit)',
      text: 'the video delivered {n} {megabit|megabits}',
      read: ({ flows }) => flows.delivered.totals[VIDEO]! / MBIT / 1000,
      isBenefit: true,
      margin: 2,
      isNoisy: true,
    },
    uploads: {
      label: 'Uploads delivered (Mbit)',
      text: 'the uploads delivered {n} {megabit|megabits}',
      read: ({ flows }) => flows.delivered.totals[UPLOADS]! / MBIT / 1000,
      isBenefit: true,
      margin: 2,
      isNoisy: true,
    },
  },
})
