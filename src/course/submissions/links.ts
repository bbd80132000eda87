import { DRILL } from '../answers/drill-work.ts'
import { decodeAnswer, isAfterReference } from '../answers/task-link.ts'
import { MAX_NAME_LENGTH } from '../answers/task-work.ts'
import type { Course } from '../model/task-kinds.ts'
import { readDrill } from './drills.ts'
import { describeUnknownTask, type Origin, type Submission, unreadable } from './submission.ts'

/** A link ends at a space, or at the punctuation of a sentence, a spreadsheet, Markdown or HTML. */
const WORD = /[^\s"'“”<>()[\],;|]+/g
const LINK = /#\/|^\/[\w-]+\?/
const TASK_LINK = /(?:#\/?|^\/)([\w-]+)\/?\?(.*)/
/** Reads a spreadsheet's row, with its cells in quotes if they contain the separator. */
const splitRow = (line: string, separator: string): readonly string[] =>
  [...(separator + line).matchAll(new RegExp(`${separator}(?: *"((?:[^"]|"")*)"|([^${separator}]*))`, 'g'))].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain,
  )

/** Undoes the escaping of HTML, and of mail programs that wrap each link in one of their own. */
const unwrap = (text: string): string =>
  text.replaceAll('&amp;', '&').replace(/%(23|26|2F|3D|3F)/gi, (escaped) => decodeURIComponent(escaped))

export const isLink = (text: string): boolean => LINK.test(unwrap(text.trim()))

export function readLink(course: Course, origin: Origin, link: string): Submission {
  const [, id = '', rest] = TASK_LINK.exec(unwrap(link.trim())) ?? []
  const query = new URLSearchParams(rest)
  if (id === DRILL) return readDrill(origin, query.get('d') ?? '')
  const key = query.get('task')
  if (query.has('challenge'))
    return unreadable(origin, 'This is a link to a challenge. Open it in a browser to check it.')
  if (key === null)
    return unreadable(origin, 'This is not a link to a task. Ask for the link from Share on the task’s page.')
  const about = course.find(({ lab, task }) => lab.id === id && task.key === key)
  if (!about) return unreadable(origin, describeUnknownTask(id, key))
  const packed = query.get('answer')
  if (packed === null)
    return { ...origin, about, candidates: [], note: 'This link has no answer. Ask for the link from Share.' }
  const { answer, problems } = decodeAnswer(about.lab, about.task, packed)
  if (!answer) return unreadable(origin, `The answer in this link cannot be opened. ${problems.join(' ')}`, about)
  const candidates = [{ answer, afterReference: isAfterReference(query) }]
  return { ...origin, about, candidates, ...(problems.length > 0 && { note: problems.join(' ') }) }
}

/** If a line is a spreadsheet's header with columns such as “First name”, returns the reader of a row's name. */
function readHeader(line: string): ((row: string) => string) | undefined {
  const separator = ['\t', ';', ','].find((each) => line.includes(each))
  if (separator === undefined) return undefined
  const isName = splitRow(line, separator).map((cell) =>
    /(?<![a-z]|file |user |task |lab )(sur|first|last|full)?name\b/i.test(cell),
  )
  if (!isName.includes(true)) return undefined
  return (row) =>
    splitRow(row, separator)
      .filter((_, column) => isName[column])
      .join(' ')
}

/** Returns the text before a line's first link, without its list marker, its markup and the punctuation around it. */
const readPrefix = (prefix: string): string =>
  prefix
    .slice(0, 400)
    .replace(/^\s*([-*•]|\d+[.)])\s+|<[^>]*>?/g, '')
    .replace(/^[\s"[|]+|[\s"'“:,;|()[\]–—-]+$/g, '')
    .replace(/"?[;\t|]"?|","/g, ' ')

/** A line with more words than this is a sentence. */
const MAX_NAME_WORDS = 6

/** Returns the name on a list's line that has no link. A title, a header, a `#` comment or a sentence has none. */
function readLoneName(lines: readonly string[], index: number): string {
  const line = lines[index]!
  const isTitle = index === 0 && (lines[1]?.trim() === '' || /[,;\t] *"?(links?|url|answer)"? *$/i.test(line))
  const name = readPrefix(line)
  const isName =
    name.length <= MAX_NAME_LENGTH && name.split(/\s+/).length <= MAX_NAME_WORDS && /^[\p{L}\d]/u.test(name)
  return isName && !isTitle ? name : ''
}

/** A learner with a link on another line is not absent. Where no link has a name, other lines name no learners. */
function dropFalseAbsences(entries: readonly Submission[], absent: ReadonlySet<Submission>): readonly Submission[] {
  const names = new Set(entries.flatMap((entry) => (absent.has(entry) ? [] : entry.name || [])))
  return entries.filter((entry) => !absent.has(entry) || (names.size > 0 && !names.has(entry.name)))
}

/** A form's free-text answer rarely has more lines. A stray quote must not join the rest of the file. */
const MAX_ROW_LINES = 50

/** Counts the lines of the spreadsheet row that starts at an index. A quoted cell can contain line breaks. */
function countRowLines(lines: readonly string[], index: number): number {
  if (!/(^|[,;\t]) *"/.test(lines[index]!)) return 1
  let quotes = 0
  const last = lines.slice(index, index + MAX_ROW_LINES).findIndex((line) => {
    quotes += line.split('"').length - 1
    return quotes % 2 === 0
  })
  return Math.max(1, last + 1)
}

/** Reads every link in a text, and every learner without one. Names are in the columns of a header, or else start the line. */
export function readLinks(course: Course, file: string, text: string): readonly Submission[] {
  const submissions: Submission[] = []
  const absent = new Set<Submission>()
  let readName: ReturnType<typeof readHeader>
  const lines = text.split(/\r\n?|\n/)
  for (let index = 0, count = 1; index < lines.length; index += count) {
    count = readName ? countRowLines(lines, index) : 1
    const line = lines.slice(index, index + count).join(' ')
    const plain = line.replaceAll('&amp;', '&')
    const links = [...plain.matchAll(WORD)].filter(([word]) => isLink(word))
    const [first] = links
    const source = `${file}:${index + 1}`
    if (!first) {
      const header = !readName && submissions.length === absent.size ? readHeader(line) : undefined
      const name = header ? '' : (readName?.(line).trim() ?? readLoneName(lines, index))
      if (header) {
        readName = header
        // The lines above a header are titles.
        submissions.length = 0
        absent.clear()
      } else if (name !== '') {
        const entry = { source, name, candidates: [], note: 'This line has no link.' }
        submissions.push(entry)
        absent.add(entry)
      }
      continue
    }
    const origin = { source, name: readName?.(line).trim() ?? readPrefix(plain.slice(0, first.index)) }
    // Markdown and HTML often have a link twice, as its text and as its target.
    for (const link of new Set(links.map(([word]) => word))) submissions.push(readLink(course, origin, link))
  }
  if (submissions.length > absent.size) return dropFalseAbsences(submissions, absent)
  const note = text.startsWith('PK')
    ? 'This is a ZIP archive or an office document. Extract it, or save it as plain text or CSV.'
    : `This file is ${text.trim() === '' ? 'empty' : 'not a backup, and has no task links'}.`
  return [unreadable({ source: file, name: '' }, note)]
}
