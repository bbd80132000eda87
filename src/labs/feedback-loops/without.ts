import { defineWithout } from '../../contract/without.ts'
import type { FeedbackWorld } from './model/index.ts'
import type { params } from './params.ts'

/** The same load when failures change neither the load nor the capacity. */
export const without = defineWithout<typeof params, FeedbackWorld>({
  name({ late, waiting }) {
    if (waiting !== 'fixed') return late === 'none' ? 'capacity feedback' : 'feedback loops'
    return late === 'less' ? 'throttling' : 'retries'
  },
  set: { late: 'none', waiting: 'fixed' },
  isOff: ({ late, tries, waiting }) => waiting === 'fixed' && (late === 'none' || (late === 'again' && tries === 0)),
  hint: ({ errors }) => (errors === 0 ? 'Raise the error rate, or pause the service.' : ''),
  gains: {
    succeeded: {
      label: 'Requests not served',
      text: '{n} {request|requests} succeeded',
      read: ({ answered, users }) => users - answered,
      isShortfall: true,
      margin: 5,
      isNoisy: true,
    },
  },
  prices: {
    retries: { label: 'Retries', text: 'the service received {n} {retry|retries}', read: ({ repeated }) => repeated },
  },
})
