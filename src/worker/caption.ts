import { formatCount, type Millis, pluralize } from '../base/units.ts'
import { type Caption, defineCaption, isCalm, joinCaptions } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Numbers } from '../contract/run-state.ts'
import { countOverdue } from '../experiment/condition.ts'
import { createRunState } from '../experiment/run-state.ts'
import type { Simulation } from '../sim/simulation.ts'

const hanging = defineCaption(
  'overdue',
  'caution',
  ({ overdueRequests: count }: Numbers<'overdueRequests'>) =>
    `**${formatCount(count, 'requests')} ${pluralize(count, 'is', 'are')} overdue**, with no response yet.`,
)

/**
 * Returns the lab's caption. One that reports no trouble while requests are overdue is followed by their number.
 * A sample between two events passes its own time.
 */
export function readCaption(
  lab: AnyLab,
  simulation: Simulation<unknown, unknown, unknown>,
  now: Millis = simulation.now,
): Caption {
  const caption = lab.caption({ ...createRunState(lab, simulation), now } as never)
  const overdueRequests = isCalm(caption) ? countOverdue(lab, simulation) : 0
  return overdueRequests === 0 ? caption : joinCaptions(caption, hanging({ overdueRequests }))
}
