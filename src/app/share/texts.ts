import type { AnyLab } from '../../lab/lab.ts'
import { scoreTexts } from '../../lab/text.ts'
import { outer } from '../../machine/machine.ts'
import { mermaidOf } from '../../machine/mermaid.ts'
import { csvText } from '../../scenario/csv.ts'
import { roughly } from '../../units.ts'
import type { Frame, LogEntry } from '../../worker/protocol.ts'
import { drawnOf, type LabDiagram, labelsOf, omittedAt } from '../diagram/source.ts'

/** A diagram as Mermaid text, with the settings of a frame in its labels and a bold border around what is current. */
export function mermaidAt(lab: AnyLab, diagram: LabDiagram, frame: Frame): string {
  const drawn = drawnOf(lab, diagram)
  const labels = labelsOf(lab, diagram, frame.params)
  // Mermaid's usual layout draws no more than one loop around a state.
  const { text, spots } = mermaidOf(drawn, { labels, omit: omittedAt(lab, diagram, frame), oneLoop: true })
  const current = (frame.lit[diagram.key]?.current ?? []).flatMap((key) => (spots[key] ?? spots[outer(key)])?.id ?? [])
  if (current.length === 0 || drawn.kind === 'sequence') return text
  return `${text}  classDef current stroke-width:4px,font-weight:bold\n  class ${current.join(',')} current\n`
}

/**
 * A moment as Markdown: link, news, picture and scores. The picture is a Mermaid block, which GitHub and GitLab draw;
 * an image would need a host.
 */
export function markdownAt(lab: AnyLab, diagram: LabDiagram, frame: Frame, address: string): string {
  const { levels, totals } = frame.detail?.samples.here ?? {}
  const scores = scoreTexts(lab, frame.params, { ...levels, ...totals })
  const blocks = [
    `### [${lab.title}, ${roughly(frame.position.time)}](${address})`,
    frame.caption.text.replace(/[\\`<[\]_]/g, '\\$&'),
    `\`\`\`mermaid\n${mermaidAt(lab, diagram, frame)}\`\`\``,
    scores.map(({ label, value, note }) => `- ${label}: **${value}** ${note}`.trimEnd()).join('\n'),
  ]
  return `${blocks.join('\n\n')}\n`
}

/** A log as CSV. A design brings its own words, so what a spreadsheet would take for a formula is marked as text. */
export const logCsv = (log: readonly LogEntry[]): string =>
  csvText([
    ['time (ms)', 'event', 'part', 'tone', 'text'],
    ...log.map(({ time, event, part, tone, text }) => [time, event, part, tone, text.replace(/^[=+@-]/, "'$&")]),
  ])
