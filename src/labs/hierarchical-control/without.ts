import { defineWithout } from '../../contract/without.ts'
import type { BudgetWorld } from './model/index.ts'
import type { params } from './params.ts'
import { messageRate } from './probes.ts'

/** The same requests when each cell keeps an equal, static quota. */
export const without = defineWithout<typeof params, BudgetWorld>({
  name: ({ way }) => (way === 'central' ? 'centralized limiting' : 'leased quotas'),
  set: { way: 'own' },
  hint: 'Raise the hotspot multiplier.',
  gains: {
    missed: {
      label: 'Needless rejections',
      text: '{n} {request was|requests were} rejected despite spare budget',
      read: ({ possible, served }, { way }) => Math.max(0, possible - served[way]),
      margin: 10,
      isNoisy: true,
    },
  },
  prices: {
    over: {
      label: 'Requests over budget',
      text: '{n} {request|requests} exceeded the budget',
      read: ({ over }, { way }) => (way === 'handed' ? over : 0),
    },
    messages: {
      label: 'Messages sent',
      text: 'the cells and the parent exchanged {n} {message|messages}',
      read: (world, { way }, now) => (messageRate(world, way, now) * now) / 1000 || 0,
    },
  },
})
