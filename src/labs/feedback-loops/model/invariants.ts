import type { Invariant } from '../../../contract/lab.ts'
import { requestInvariants } from '../../../kits/requests/probes.ts'
import type { params } from '../params.ts'
import type { FeedbackWorld } from './index.ts'

export const invariants: readonly Invariant<typeof params, FeedbackWorld>[] = [
  {
    key: 'users',
    label: 'Requests = succeeded + failed + in flight + awaiting retry',
    holds: ({ answered, lost, requests: { pendingRetries, served }, users }) =>
      users === answered + lost + served.waiting + pendingRetries,
  },
  {
    key: 'delay',
    label: 'Capacity never changes before the feedback delay has elapsed',
    holds: ({ early }, { waiting }) => (waiting === 'fixed' ? undefined : !early),
    unchecked: 'Capacity is fixed.',
  },
  ...requestInvariants.filter(({ key }) => key === 'workers'),
]
