import type { Invariant } from '../../contract/lab.ts'
import type { Params } from '../../contract/param.ts'
import type { SystemWorld } from './world.ts'

/** Invariants are checked after every event. To stay cheap, they read counters instead of scanning the state. */
export const invariants: readonly Invariant<Params, SystemWorld>[] = [
  {
    key: 'conservation',
    label: 'Every client request has succeeded, failed or is in flight',
    holds: ({ clients: { total }, requests: { served } }) =>
      served.waiting >= 0 && total.requests === total.succeeded + total.failed + served.waiting,
  },
  {
    key: 'accounting',
    label: 'Every service and call accounts for all of its requests',
    holds: ({ violations }) => violations.accounting === 0,
  },
  {
    key: 'workers',
    label: 'No replica starts a request without a free worker',
    holds: ({ violations }) => violations.workers === 0,
  },
  {
    key: 'attempts',
    label: 'No call makes more attempts than its limit',
    holds: ({ violations }) => violations.attempts === 0,
  },
  {
    key: 'deadlines',
    label: 'No response is accepted after its timeout',
    holds: ({ violations }) => violations.deadlines === 0,
  },
  {
    key: 'connections',
    label: 'Every open connection is idle in a pool or held by an attempt',
    holds: ({ violations }) => violations.connections === 0,
  },
]

/** Applies to a system with queues. */
export const messageInvariant: Invariant<Params, SystemWorld> = {
  key: 'messages',
  label: 'Every published message is waiting, in flight, processed or dead-lettered',
  holds: ({ violations }) => violations.messages === 0,
}
