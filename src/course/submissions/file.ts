// Decides what a file holds: a backup, a diagram or code, one learner's links, or those of a class.
import { formatNumber } from '../../base/units.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import type { Course } from '../model/task-kinds.ts'
import { readBackup } from './backup.ts'
import { listLinkNames, readClassList, readRecords, repeatsTask } from './class-list.ts'
import { readClassTable } from './class-table.ts'
import { DESIGN_START, readDesigns, UNFENCED } from './designs.ts'
import { hasMark, type MarkedText, markLinks, toPlainText } from './link-text.ts'
import { readLink } from './links.ts'
import { type Place, splitPath } from './platforms.ts'
import { type Entry, listFencedBlocks, type Submission, skipped, unreadable } from './submission.ts'

/** Enough for a thousand learners with twenty lines each. */
const MAX_LINES = 20_000
/** Only links can make a text longer than this. A platform's gradebook of a thousand learners is shorter. */
const MAX_UNLINKED_LENGTH = 2_000_000
const ANSWER_FIELD = /(answer|\bd|3Fd)(=|%(25)*3D|-3D)/

const DESIGN_FILE = /\.(mmd|mermaid|m?[jt]s)$/i

export interface FileContext {
  readonly course: Course
  /** The tasks that every learner must answer. */
  readonly assigned: Course
  /** The headings of the columns that identify a learner. */
  readonly columns: readonly string[]
  /** Whether the file is one learner's, as far as its place shows. */
  readonly isOneLearner: 'yes' | 'probably' | 'unknown'
  readonly place: Place | undefined
}

function describeBinary(text: string): string | undefined {
  if (text.startsWith('PK\u0003\u0004'))
    return 'This is a ZIP archive or an office document. Extract it, or save it as plain text or CSV.'
  const start = text.slice(0, 2000)
  const controls = start.replace(/[\P{Cc}\s]/gu, '').length
  const isBinary = start.startsWith('%PDF') || (controls > 1 && controls > start.length / 100)
  return isBinary ? 'This is a binary file, such as an image or a PDF. Ask for a link or a backup.' : undefined
}

function listEntries(marked: MarkedText, { columns, isOneLearner }: FileContext): readonly Entry[] {
  const lines = marked.text.split('\n')
  const records = readRecords(marked)
  const fileEntry = {
    line: lines.findIndex(hasMark) + 1,
    name: records?.[0]?.name ?? '',
    links: marked.linksIn(marked.text),
  }
  if (isOneLearner === 'yes') return [fileEntry]
  const table = readClassTable(marked, columns)
  if (table) return table
  const { count, areNames } = listLinkNames(marked)
  if (records && !(areNames && count > 1)) return records
  if (fileEntry.links.length === 0) return isOneLearner === 'probably' ? [fileEntry] : []
  const list = readClassList(marked)
  const named = list.flatMap(({ name, links }) => (name === '' ? [] : links))
  if (isOneLearner === 'unknown' || areNames || repeatsTask(named) || repeatsTask(fileEntry.links)) return list
  const rest = list.filter(({ name, links }) => name !== '' && links.length === 0)
  return [fileEntry, ...rest.map((entry) => ({ ...entry, skipped: lines[entry.line - 1]! }))]
}

/** Returns at least one submission, which says why if the file cannot be read. */
export function readFile(context: FileContext, file: string, text: string): readonly Submission[] {
  const fail = (note: string): readonly Submission[] => [unreadable({ source: file, name: '' }, note)]
  const binary = describeBinary(text)
  if (binary) return fail(binary)
  const fileName = context.place?.ownPath ?? splitPath(file).at(-1) ?? ''
  const readDesign = (design: string): readonly Submission[] =>
    readDesigns(context, { source: file, name: '' }, [design], { fileName })
  if (DESIGN_FILE.test(file)) return readDesign(text)
  // A rich-text file also starts with a brace.
  const backup = /^\s*\{(?!\\)/.test(text) ? text : listFencedBlocks(text, /"setpointBackup"/)[0]
  if (backup !== undefined) return readBackup(context.course, file, backup)
  if (text.split(/[\r\n]+/, MAX_LINES + 2).filter(Boolean).length > MAX_LINES)
    return fail(`This file has more than ${formatNumber(MAX_LINES)} lines. If it is a class list, divide it.`)
  if (text.length > MAX_UNLINKED_LENGTH && !ANSWER_FIELD.test(text))
    return fail('This file is too long for a roster, and has no link to an answer.')
  const marked = markLinks(text)
  const hasAnswer = marked.linksIn(marked.text).some((link) => /[?&](answer|d)=/.test(link))
  if (!hasAnswer && marked.hasOwnDesign && !readRecords(marked)?.[1]) {
    const typed = context.place?.platform.typedText?.exec(text)?.[1]
    const design = typed ?? text
    return readDesign(typed !== undefined || /^\s*[<{]/.test(text) ? toPlainText(design) : design)
  }
  const isRedirect = /<meta http-equiv="?refresh/i.test(text)
  const entries = listEntries(marked, isRedirect ? { ...context, isOneLearner: 'yes' } : context)
  if (entries.every((entry) => entry.skipped !== undefined))
    return fail(`This file is ${text.trim() === '' ? 'empty' : 'not a backup, and has no task links'}.`)
  return entries.flatMap(({ line, links, skipped: words, ...learner }) => {
    const origin = { ...learner, source: line > 0 ? `${file}:${line}` : file }
    if (words !== undefined) return skipped(origin, `${quoteUntrusted(words)} is not read as a learner.`)
    if (links.length === 0)
      return { ...origin, candidates: [], note: `This ${line > 0 ? 'line' : 'file'} has no link.` }
    const designs = links.filter((link) => link === UNFENCED || DESIGN_START.test(link))
    const linked = links
      .filter((link) => !designs.includes(link))
      .flatMap((link) => readLink(context.course, origin, link))
    return [
      ...linked,
      ...readDesigns(context, origin, designs, {
        hasLinks: linked.length > 0,
        fileName: entries.length === 1 ? fileName : '',
      }),
    ]
  })
}
