import { formatCount, pluralize } from '../base/units.ts'
import type { AnyLab, Caption } from '../contract/lab.ts'
import { countOverdue } from '../experiment/condition.ts'
import type { Simulation } from '../sim/simulation.ts'
import { createRunState } from './explain.ts'

/** Returns the lab's caption. One that reports no trouble while requests are overdue is followed by their number. */
export function readCaption(lab: AnyLab, simulation: Simulation<unknown, unknown, unknown>): Caption {
  const caption = lab.caption(createRunState(lab, simulation) as never)
  const overdue = caption.tone === 'fine' || caption.tone === 'idle' ? countOverdue(lab, simulation) : 0
  if (overdue === 0) return caption
  const warning = `**${formatCount(overdue, 'requests')} ${pluralize(overdue, 'is', 'are')} overdue**, with no response yet.`
  const unqualified = caption.unqualified && `${caption.unqualified} ${warning}`
  return { tone: 'caution', text: `${caption.text} ${warning}`, ...(unqualified && { unqualified }) }
}
