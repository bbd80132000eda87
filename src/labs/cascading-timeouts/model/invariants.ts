import type { Invariant } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { requestInvariants } from '../../../kits/requests/probes.ts'
import type { params } from '../params/index.ts'
import type { CallersWorld } from './callers.ts'
import type { ChainWorld } from './world.ts'

/** Invariants for deadlines, retries and cancellation. */
const callerInvariants: readonly Invariant<Params, CallersWorld>[] = [
  {
    key: 'deadline',
    label: 'No call has a later deadline than its caller',
    holds: ({ deadlineViolations, rules }) => (rules.passesDeadline ? deadlineViolations === 0 : undefined),
    unchecked: 'deadline propagation is off',
  },
  {
    key: 'attempts',
    label: 'No service exceeds its attempt limit',
    holds: ({ excessAttempts }) => excessAttempts === 0,
  },
  {
    key: 'budget',
    label: 'Retries never exceed the retry budget',
    holds: ({ budgetViolations, rules }) => (rules.budget === 'none' ? undefined : budgetViolations === 0),
    unchecked: 'there is no retry budget',
  },
  {
    key: 'cancelled',
    label: 'An abandoned call is cancelled within one network delay per hop',
    holds: ({ lateCancellations, rules }) => (rules.cancels ? lateCancellations === 0 : undefined),
    unchecked: 'cancellation is off',
  },
  {
    key: 'late',
    label: 'No caller accepts a response after its deadline',
    holds: ({ lateAccepts }) => lateAccepts === 0,
  },
]

export const invariants: readonly Invariant<typeof params, ChainWorld>[] = [...requestInvariants, ...callerInvariants]
