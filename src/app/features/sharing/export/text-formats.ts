import { codeBlock, escapeText, inlineLink } from '../../../../base/markdown.ts'
import { formatNumber, formatRoundedDuration, formatTimestamp } from '../../../../base/units.ts'
import { formatMetrics } from '../../../../contract/display/metric-text.ts'
import { describeAct } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { topLevelState } from '../../../../machine/machine.ts'
import { toMermaid } from '../../../../machine/mermaid.ts'
import { formatCsv } from '../../../../scenario/csv.ts'
import { listSchedule } from '../../../../scenario/schedule.ts'
import type { Frame } from '../../../../worker/protocol.ts'
import { listHiddenEdgesAt } from '../../../diagram/hidden-edges.ts'
import { formatEdgeLabels, getDiagramDefinition, type LabDiagram } from '../../../diagram/source.ts'

/** Maximum number of recent actions listed in Markdown. The link contains all of them. */
const MAX_LISTED = 20

/** Describes every act up to the frame's position, for the log. */
const pastActions = (lab: AnyLab, { scenario, position, params }: Frame) =>
  scenario.acts
    .filter(({ at }) => at <= position.time)
    .map((act) => ({ time: act.at, text: describeAct(lab, act, params) }))

/** Returns Mermaid source with the frame's values in its labels and a bold border on the active states. */
export function frameToMermaid(lab: AnyLab, diagram: LabDiagram, frame: Frame): string {
  const drawn = getDiagramDefinition(lab, diagram)
  const labels = formatEdgeLabels(lab, diagram, frame.params)
  const highlight = frame.highlight[diagram.key]
  const notes = { ...highlight?.notes }
  for (const [key, count] of Object.entries(highlight?.population ?? {}))
    notes[key] = `${formatNumber(count)}\n${notes[key] ?? ''}`.trim()
  const omit = listHiddenEdgesAt(lab, diagram, frame)
  // Mermaid's default layout draws only one self-loop per state.
  const { text, nodes } = toMermaid(drawn, { labels, notes, omit, mergeSelfLoops: true, portable: true })
  const current = (highlight?.current ?? []).flatMap((key) => (nodes[key] ?? nodes[topLevelState(key)])?.id ?? [])
  if (current.length === 0 || drawn.kind === 'sequence') return text
  return `${text}  classDef current stroke-width:4px,font-weight:bold\n  class ${current.join(',')} current\n`
}

/**
 * Returns a Markdown summary of a frame. The diagram is a Mermaid block, which GitHub and GitLab render without an
 * image host.
 */
export function frameToMarkdown(lab: AnyLab, mermaid: string | undefined, frame: Frame, address: string): string {
  const { levels, totals, pending } = frame.detail?.samples.here ?? {}
  const metrics = formatMetrics(lab, frame.params, { ...levels, ...totals, ...pending }, frame.detail?.overdue)
  const past = { ...frame.scenario, acts: frame.scenario.acts.filter(({ at }) => at <= frame.position.time) }
  const acts = listSchedule(lab, past).map(({ act, end }) => {
    const period = formatTimestamp(act.at) + (end > act.at ? ` to ${formatTimestamp(end)}` : '')
    return `- ${period} ${escapeText(describeAct(lab, act, frame.params))}`
  })
  const heading =
    acts.length > MAX_LISTED ? `Timeline, the last ${MAX_LISTED} of ${formatNumber(acts.length)}:` : 'Timeline:'
  const blocks = [
    `### ${inlineLink(`${lab.title}, ${formatRoundedDuration(frame.position.time)}`, address)}`,
    frame.caption.text.split('**').map(escapeText).join('**'),
    ...(mermaid === undefined ? [] : [codeBlock('mermaid', mermaid)]),
    metrics
      .map(({ label, value, note }) => `- ${escapeText(label)}: **${escapeText(value)}** ${escapeText(note)}`.trimEnd())
      .join('\n'),
    ...(acts.length > 0 ? [heading, acts.slice(-MAX_LISTED).join('\n')] : []),
  ]
  return `${blocks.join('\n\n')}\n`
}

/** The event log of a frame as CSV, merged with the user's actions in time order. */
export function logToCsv(lab: AnyLab, frame: Frame): string {
  const acts = pastActions(lab, frame).map((act) => ({ ...act, event: '', part: 'act', tone: 'plain' }))
  const lines = [...acts, ...(frame.log ?? [])].sort((a, b) => a.time - b.time)
  return formatCsv([
    ['time (ms)', 'event', 'part', 'tone', 'text'],
    ...lines.map(({ time, event, part, tone, text }) => [time, event, part, tone, text]),
  ])
}
