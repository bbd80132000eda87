import { defineWithout } from '../../contract/without.ts'
import type { LoopWorld } from './model/index.ts'
import type { params } from './params.ts'

/** The same load on an instance count that only the user changes. */
export const without = defineWithout<typeof params, LoopWorld>({
  name: 'the controller',
  set: { rule: 'hand' },
  hint: 'Raise the load.',
  gains: {
    rejected: {
      label: 'Rejected requests',
      text: '{n} {request was|requests were} rejected',
      read: ({ refused }) => refused,
      margin: 200,
      isNoisy: true,
    },
  },
  prices: {
    idle: {
      label: 'Idle instance-seconds',
      text: '{n} {instance-second was|instance-seconds were} idle',
      read: ({ idle }) => idle,
      margin: 20,
      isNoisy: true,
    },
  },
})
