/** Mermaid's quoted text, in a box, on an arrow or as a state's name, and the unquoted text of a flowchart's box. */
const QUOTED = /(?<=[[({|>/\\] ?|-- |state )"(?! ?[\])}|])[^"\n]*\n[^"]*"(?= ?(?:[\])}|/\\]|-->|as ))/g
const UNQUOTED = /(?<=\w[[{])[^[\]{}"\n]*\n[^[\]{}"]*(?=[\]}])/g
/** The unquoted text of a flowchart's other shapes, such as `A([a` and `b])`, and of its arrows, in both forms. */
const OTHER_UNQUOTED = [
  /(?<=\w(?:\({1,3}|\(\[|\[\(|\[\[|\{\{))(?<!%%.*)[^()[\]{}"\n]*\n[^()[\]{}"]*(?=[)\]}])/g,
  /(?<=(?:^[ \t]*|[->|&] ?)\w+>)(?<!%%.*)[^()[\]{}"\n]*\n[^()[\]{}"]*(?=\])/gm,
  /(?<=(?:--|==|\.-)>? ?\|)(?<!%%.*)[^|[\]{}"\n]*\n[^|[\]{}"]*(?=\|)/g,
  /(?<=^[ \t]*\w+(?:[[({].*[\])}])? ?-- )(?:(?!--)[^[\]{}\n])*\n(?:(?!--)[^[\]{}])*(?=-->)/gm,
]

/** Stands for a removed line break until the end of its statement. */
const MOVED_BREAK = '\u0000'

const joinLines = (label: string): string =>
  label.replace(/^"`|`"$/g, '"').replace(/[ \t\r]*\n[ \t]*/g, `<br/>${MOVED_BREAK}`)

/**
 * Writes each label that spans lines on its first line, as in `A[Request<br/>arrives]`. Empty lines follow, so that all
 * others keep their numbers.
 */
export function joinLabelLines(source: string): string {
  const quoted = source.replaceAll(MOVED_BREAK, '').replace(QUOTED, joinLines)
  const unquoted = /^\s*(?:flowchart|graph)\b/m.test(source) ? [UNQUOTED, ...OTHER_UNQUOTED] : []
  const joined = unquoted.reduce((text, label) => text.replace(label, joinLines), quoted)
  return joined.replace(/.+/g, (line) => {
    const pieces = line.split(MOVED_BREAK)
    return pieces.join('') + '\n'.repeat(pieces.length - 1)
  })
}
