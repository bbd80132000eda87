import { formatCount, pluralize } from '../../base/units.ts'
import type { Wording } from '../../contract/beats.ts'
import type { Numbers } from '../../contract/run-state.ts'

export const tellViolation = ({ invariant }: { readonly invariant: string }): Wording => [
  'A guarantee was broken.',
  `This should always hold, but was **violated**: “${invariant}”.`,
]

/** The outcomes for the conditions that any lab can have, unless the lab words them itself. */
export const commonOutcomes: Readonly<Record<string, (figures: never) => Wording>> = {
  violated: tellViolation,
  overdue: ({ overdueRequests: count }: Numbers<'overdueRequests'>) => [
    'Requests are overdue.',
    `**${formatCount(count, 'requests')} ${pluralize(count, 'is', 'are')} overdue**, with no response yet.`,
  ],
}
