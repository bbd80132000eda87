import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params.ts'
import type { BudgetWorld } from './index.ts'

export const invariants: readonly Invariant<typeof params, BudgetWorld>[] = [
  {
    key: 'leased',
    label: 'The parent never leases more than the budget',
    holds: ({ leases }, { budget }) => leases.reduce((sum, { held }) => sum + held, 0) <= budget + 1e-6,
  },
  {
    key: 'budget',
    label: 'Database load never exceeds the budget',
    holds: ({ over, usedExpiredLease }) => (usedExpiredLease ? undefined : over === 0),
    unchecked: 'A cell kept using its limit after its lease expired.',
  },
]
