import type { Correction } from '../../../contract/correction.ts'
import { resolveCallSettings } from '../../../kits/requests/settings.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 4,
    description: 'Envoy’s retry budget is now rounded down, as in Envoy.',
    affects: (run) => run.ever((set) => resolveCallSettings(set).budget === 'envoy'),
  },
  {
    semantics: 4,
    description: 'An exceeded deadline no longer costs a gRPC retry token.',
    affects: (run) => run.ever((set) => set.rules === 'grpc' || (set.budget === 'grpc' && !set.perAttempt)),
  },
  {
    semantics: 4,
    description: 'With the Finagle profile, the caller’s deadline no longer shortens downstream timeouts.',
    affects: (run) => run.ever(({ rules }) => rules === 'finagle'),
  },
  {
    semantics: 4,
    description: 'Calls at C per user no longer counts a user’s retry as another user.',
    affects: (run) => run.ever(({ userRetries }) => userRetries > 0),
  },
  {
    semantics: 5,
    description: 'After a change of settings, a timeout that is retried now always costs a gRPC retry token.',
    affects: (run) =>
      run.changes('rules', 'perAttempt', 'passesDeadline', 'reserve', 'callTimeout', 'timeouts', 'step') &&
      run.ever((set) => resolveCallSettings(set).budget === 'grpc'),
  },
]
