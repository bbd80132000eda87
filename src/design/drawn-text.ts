import type { DrawnPart } from '../contract/design/design-slot.ts'
import { readBranch } from './flowchart.ts'
import { type DiagramOutline, findNoteLines, type SourceLine } from './outline.ts'

/** A piece of text as the user drew it. A `condition` is an arrow's label, or the question that a Yes or No answers. */
export interface DrawnText extends SourceLine {
  readonly kind: 'condition' | 'box' | 'remark'
  readonly part: DrawnPart
}

/** Lists every label, description and note. Call it before the outline is interpreted, which replaces them with rules. */
export function listDrawnTexts({ boxes, flowchart, labels }: DiagramOutline, source: string): readonly DrawnText[] {
  const lines = source.split('\n')
  const ofBoxes = [...boxes.values()].flatMap(({ label, line, name }): readonly DrawnText[] => [
    { kind: 'box', line, text: label, part: { from: name } },
    ...findNoteLines(source, name).map(
      (text): DrawnText => ({ kind: 'remark', line: lines.indexOf(text) + 1 || line, text, part: { from: name } }),
    ),
  ])
  const ofLabels = labels.flatMap(({ caption, from, line, text, to }): readonly DrawnText[] => {
    if (to === undefined) return flowchart ? [] : [{ kind: 'remark', line, text, part: { from } }]
    const own = flowchart ? (caption ?? '') : text
    if (!flowchart || readBranch(own) === undefined) return [{ kind: 'condition', line, text: own, part: { from, to } }]
    return [
      { kind: 'condition', line, text: boxes.get(from)!.label, part: { from, to } },
      { kind: 'remark', line, text: own, part: { from, to } },
    ]
  })
  return [...ofBoxes, ...ofLabels].map((each) => ({ ...each, text: each.text.trim() })).filter(({ text }) => text)
}
