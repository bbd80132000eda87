// Reduces a user's design to the text that affects its run, so that a link can leave the rest out.
import { listAnswers } from '../contract/design/design-reading.ts'
import { listFencedDiagrams } from '../contract/design/fenced-diagrams.ts'
import { joinLabelLines } from '../contract/design/label-lines.ts'
import { TASK_MARKER, withoutTaskMarker } from '../contract/design/task-marker.ts'
import { isCode } from '../contract/param.ts'

/** A Mermaid comment, which extends to the end of its line. */
export const COMMENT = /(?:^|\s)%%[^\n]*/
/** A `%% setpoint:` (syntax version) or `%% seat:` (what the design replaces) marker, valid anywhere in a comment. */
const MARKER = /%% *(?:setpoint: *[12]\b|seat: *\w+)/gi
/** A rule or marker line. The parser honours it even outside the diagram's code block. */
const DIRECTIVE_LINE = /^\s*%% *(?:rule|setpoint|seat):/i
const FRONT_MATTER = /^\s*---\s*\n.*?\n\s*---/s
/**
 * The front matter lines to remove. The parser skips front matter, so only the title and any marker are worth keeping.
 */
const UNUSED_FRONT_MATTER = /\n(?![ \t]*(?:title:|---)|.*%%)[^\n]*/g
/** A Mermaid line that links a box to a URL, which is often an internal one: `click Open href "https://…"`. */
const CLICK_LINE = /\n[ \t]*click \w+ (?:href )?"[^"\n]*"[^;%\n]*(?=\n|$)/g

/**
 * Blanks out the Markdown around a text's first diagram, so that the line numbers in diagnostics stay right. Any other
 * text is returned as it is.
 */
export function isolateDiagram(text: string): string {
  const [first] = listFencedDiagrams(text)
  if (!first) return text
  const end = first.linesBefore + first.source.split('\n').length
  const isolateLine = (line: string, index: number): string =>
    index >= first.linesBefore && index < end ? line : DIRECTIVE_LINE.test(line) ? findDirectives(line) : ''
  // Repeat, because the code block may itself contain Markdown.
  return isolateDiagram(text.split('\n').map(isolateLine).join('\n'))
}

/** Returns a `%% rule:` line whole, and reduces any other line to its markers. */
const findDirectives = (line: string): string =>
  listAnswers(line).length > 0 ? line.trim() : (line.match(MARKER) ?? []).join(' ')

/** Edits a diagram's text, except for the task marker at its end. Code is never edited. */
function editDiagram(design: string, edit: (text: string) => string): string {
  const text = withoutTaskMarker(design)
  const edited = isCode(design) ? text : edit(text)
  return edited === text ? design : edited.replace(/^\s*\n/, '').trimEnd() + (text === design ? '' : TASK_MARKER)
}

/** Returns the diagram of a Markdown text, with its comments. */
export const withoutProse = (design: string): string => editDiagram(design, isolateDiagram)

/** Returns a diagram without the Markdown around it, and with only those comments that are markers or rules. */
export const withoutComments = (design: string): string => editDiagram(withoutProse(design), dropComments)

function dropComments(source: string): string {
  const text = source.replace(FRONT_MATTER, (yaml) => yaml.replace(UNUSED_FRONT_MATTER, '')).replace(CLICK_LINE, '')
  const written = text.split('\n')
  // Within a label that spans lines, a line that starts with `%%` is not a comment.
  const joined = joinLabelLines(text).split('\n')
  const kept = joined.map((line, index) => {
    const directives = findDirectives(written[index]!)
    if (!COMMENT.test(line) && line === written[index]) return line
    const statement = line.replace(COMMENT, '').trimEnd()
    if (statement !== '') return directives === '' ? statement : `${statement} ${directives}`
    return directives === '' ? undefined : line.slice(0, line.length - line.trimStart().length) + directives
  })
  const hasComment = joined.some((line, index) => COMMENT.test(line) && line.trimEnd() !== kept[index])
  return hasComment ? kept.filter((line) => line !== undefined).join('\n') : text
}
