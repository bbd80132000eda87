import { listAnswers } from '../../../../../contract/design/design-reading.ts'
import type { DesignCheck } from '../../../../../contract/design/design-slot.ts'
import type { EditedDesign } from '../drawing/sentence.ts'

const countProblems = ({ diagnostics }: DesignCheck): number =>
  diagnostics.filter(({ isWarning, severity }) => isWarning || severity !== 'note').length

/**
 * People draw states as a flowchart without questions. Returns its arrows as a state diagram, if that has fewer
 * problems.
 */
export function toStateDiagram({ parts, slot, text }: EditedDesign): string | undefined {
  if (parts.kind !== 'flowchart' || parts.nodes.some(({ kind }) => kind === 'question')) return undefined
  const source = [
    'stateDiagram-v2',
    ...text.split('\n').flatMap((line) => (/^\s*%%/.test(line) && listAnswers(line).length === 0 ? line.trim() : [])),
    ...parts.nodes.flatMap(({ label, name }) => (label === name ? [] : `state "${label}" as ${name}`)),
    `[*] --> ${parts.arrows[0]!.from}`,
    ...parts.arrows.map(({ from, label, to }) => `${from} --> ${to}${label && ` : ${label}`}`),
  ].join('\n  ')
  const review = slot.review(source)
  return review.runs && countProblems(review) < countProblems(slot.review(text)) ? source : undefined
}
