// Reads the diagrams and code that learners hand in as text instead of a link.
import { DESIGN } from '../../contract/design/design-slot.ts'
import type { Course, LabTask } from '../model/task-kinds.ts'
import { listFencedBlocks, type Origin, readWrittenAnswer, type Submission, skipped, unreadable } from './submission.ts'

const DIAGRAM = /stateDiagram|(?:flowchart|graph) +(?:T[DB]|BT|LR|RL)\b|\[\*\] *-->/.source
const CODE = /export +(?:default +)?class |class +\w+[^\n{]{0,100}\{/.source
export const DESIGN_WORDS = `${DIAGRAM}|${CODE}`

const atLineStart = (words: string): RegExp => new RegExp(`^[ \\t]*(?:${words})`, 'm')
const STARTS = { diagram: atLineStart(DIAGRAM), code: atLineStart(CODE) }
export const DESIGN_START = atLineStart(DESIGN_WORDS)

/** Stands for a diagram or code among other text, where nothing shows its end. */
export const UNFENCED = '\uE003'
const MIXED = 'A diagram or code is mixed with other text. Ask for its link, or for a file of its own.'

const kindsOf = (text: string): readonly string[] =>
  STARTS.code.test(text) ? ['code', ...(STARTS.diagram.test(text) ? ['diagram'] : [])] : ['diagram']

/** Each diagram or class answers the one assigned task of its kind. Several of a kind are attempts at that task. */
export function readDesigns(assigned: Course, origin: Origin, texts: string[], hasLinks = false): Submission[] {
  if (texts.includes(UNFENCED)) return [unreadable(origin, MIXED)]
  const designs = texts.flatMap((text) => {
    const blocks = listFencedBlocks(text, DESIGN_START)
    return blocks.length > 0 ? blocks : text
  })
  const kinds = [...new Set(designs.flatMap(kindsOf))]
  const listTasks = (kind: string): readonly LabTask[] =>
    assigned.filter(({ task }) => task.kind === kind || (assigned.length === 1 && kinds.length === 1 && !hasLinks))
  const hasOtherAnswer = hasLinks || kinds.some((kind) => listTasks(kind).length > 0)
  return kinds.map((kind) => {
    const [about, ...others] = listTasks(kind)
    const note = 'To check a diagram or code, name its one task with --task.'
    if (!about || others.length > 0) return !about && hasOtherAnswer ? skipped(origin, note) : unreadable(origin, note)
    const own = designs.filter((design) => kindsOf(design).includes(kind))
    const attempts = own.map((design) => readWrittenAnswer(about, origin.source, { [DESIGN]: design }))
    return { ...attempts[0]!, ...origin, candidates: attempts.flatMap(({ candidates }) => candidates) }
  })
}
