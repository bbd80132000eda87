import { designOf } from '../../../../contract/design/design-slot.ts'
import { listViewTabs } from '../../../../contract/display/layout.ts'
import { formatGuard, formatParams, partMessage } from '../../../../contract/display/text.ts'
import { listVisibleParts, type VisibleDiagram } from '../../../../contract/display/visible-parts.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isCode } from '../../../../contract/param.ts'
import type { Frame } from '../../../../worker/protocol.ts'
import { getPartLabels } from './part-labels.ts'

interface CurrentTransition {
  readonly part: string
  /** Source and target, such as "Closed → Open". A loop names its state once. */
  readonly title: string
  /** The guard and its actual values, or the log message if the transition has no guard. It can be empty. */
  readonly reason: string
  /** The log message, which says the same in words. */
  readonly message: string
  /** The tab that shows the transition. */
  readonly tab: string | undefined
}

/**
 * Returns the transition of the visible diagram that the frame's last event took. If it took several, prefers one that
 * is logged, then one with a guard.
 */
export function findCurrentTransition(
  lab: AnyLab,
  frame: Frame,
  diagram: VisibleDiagram | undefined,
): CurrentTransition | undefined {
  const { names, texts } = lab.partRegistry
  const rank = (index: number): number => (texts[index]?.quiet ? 0 : 2) + (texts[index]?.rule ? 1 : 0)
  const visible = listVisibleParts(lab, frame.params, diagram)
  const [index = -1] = [...names.keys()]
    .filter((i) => frame.counts[i] && frame.lastEvent[i] === frame.position.event && visible.includes(names[i]!))
    .sort((a, b) => rank(b) - rank(a) || b - a)
  const part = names[index] ?? ''
  const labels = getPartLabels(lab, part)
  if (!labels) return undefined
  const stride = frame.numbers.length / frame.counts.length
  const values = [...frame.numbers.subarray(index * stride, (index + 1) * stride)]
  const guard = formatGuard(lab, labels.text, values, frame.params)
  // A guard that consists only of values and operators also needs its operand names.
  const prefix = guard?.names && !/[a-z]{4}/i.test(guard.numbers) ? `${guard.names}: ` : ''
  const message = partMessage(labels.text, values, formatParams(lab.params, frame.params))
  // The log message of a user's design starts with the title.
  const detail = `${message}: `.startsWith(`${labels.title}: `) ? message.slice(labels.title.length + 2) : message
  const reason = guard ? prefix + guard.numbers : detail
  const home = listViewTabs(lab).find(({ key }) => part.startsWith(`${key}.`))
  // The design tab has the Mermaid editor, so the diagram of code is on the Overview.
  const tab = home?.kind === 'design' && isCode(designOf(frame.params)) ? 'Overview' : home?.label
  const title = labels.from.label === labels.to.label ? labels.from.label : labels.title
  return { part, title, reason, message: detail, tab }
}
