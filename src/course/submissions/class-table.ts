// Reads a spreadsheet or a form's responses. Every row below the header is an entry, whatever its cells say.
import { parseDelimited, type NumberedRow as Row } from '../../formats/syntax/table.ts'
import { hasMark, type MarkedText, splitAtMarks } from './link-text.ts'
import { sortWords } from './names.ts'
import { type Entry, normalizeName } from './submission.ts'

const NAME_HEADING =
  /\b((sur|first|last|full|given|family|student|vor|nach|familien)?name|nombres?|apellidos?|(pré)?nom|(cog|sobre)?nome)(?!\p{L})/u
const PERSON_HEADING = /^(student|learner|participant|first|last)s?$/
const OTHER_NAME = /\b(file|user|task|lab|course|assignment|group|team|teacher|tutor)('s)? name/
const LINK_HEADING = /^((your|answer|task) )?(link\w*|url|answer|enlace|lien)( [\d.]+)?$/
/** Columns that differ between two responses of one learner. */
const REMARK_HEADING = /\b(comments?|notes?|remarks?|feedback|task|assignment|attempt)\b/

const shapes = {
  email: /^[^\s@]+@[^\s@]+$/,
  time: /\d:\d\d|^\d{1,4}([-/.])\d\d?\1\d{1,4}|^\d+[.,]\d+$/,
  number: /^[\p{L}#-]{0,4}\d[\d-]*$/u,
}
type Shape = keyof typeof shapes | 'text'

const shapeOf = (cell: string): Shape =>
  (['email', 'time', 'number'] as const).find((shape) => shapes[shape].test(cell)) ?? 'text'

const isNameHeading = (heading: string): boolean =>
  (NAME_HEADING.test(heading) && !OTHER_NAME.test(heading)) || PERSON_HEADING.test(heading)

const headingsOf = (row: Row | undefined): readonly string[] => row?.cells.map(normalizeName) ?? []
const isLinked = ({ cells }: Row): boolean => cells.some(hasMark)

/** Whether a row is a comment or a spreadsheet's total. */
function isAside(row: Row): boolean {
  const [first = '', ...others] = row.cells.filter(Boolean)
  return !isLinked(row) && (/^totals?:?$/i.test(first) || (/^#(?!\d)/.test(first) && others.length === 0))
}

/** A header follows at most a few titles. */
const MAX_TITLE_ROWS = 20
/** Further cells are still searched for links. */
const MAX_COLUMNS = 200
/** A shorter number is more likely a group, a year or a row's number than a student's. */
const MIN_ID_LENGTH = 5

/** Finds the row above the first link that has the most signs of a header, such as text above a column of dates. */
function findHeader(rows: readonly Row[], chosen: readonly string[]): Row | undefined {
  const sample = rows.find(isLinked)
  const countSigns = (row: Row): number => {
    const headings = headingsOf(row)
    const pairs = headings.map((heading, column) => ({ heading, below: sample?.cells[column] ?? '' }))
    const isData = pairs.some(({ heading, below }) => shapeOf(below) !== 'text' && shapeOf(heading) === shapeOf(below))
    if (isData || headings.filter(Boolean).length < 2) return 0
    const namesLinks = pairs.some(({ heading, below }) => heading !== '' && hasMark(below))
    return pairs.filter(({ heading, below }) => {
      if (hasMark(below)) return LINK_HEADING.test(heading)
      return (
        chosen.includes(heading) ||
        isNameHeading(heading) ||
        (namesLinks && heading !== '' && shapeOf(below) !== 'text')
      )
    }).length
  }
  const signs = rows.slice(0, Math.min(sample ? rows.indexOf(sample) : Infinity, MAX_TITLE_ROWS)).map(countSigns)
  return rows[signs.indexOf(Math.max(1, ...signs))]
}

const joinCells = ({ cells }: Row, columns: readonly number[]): string =>
  columns.flatMap((column) => splitAtMarks(cells[column] ?? '')[0] || []).join(' ')

/** Sorts the columns into those that name a learner, identify one, or may tell namesakes apart. */
function classifyColumns(data: readonly Row[], headings: readonly string[], chosen: readonly string[]) {
  const width = data.reduce((max, { cells }) => Math.max(max, cells.length), headings.length)
  const columns = Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, index) => {
    const values = data.flatMap(({ cells }) => cells[index] || [])
    const isMostly = (test: (cell: string) => boolean): boolean => 2 * values.filter(test).length > values.length
    const heading = headings[index] ?? ''
    const isRemark =
      values.some(hasMark) || REMARK_HEADING.test(heading) || isMostly((cell) => shapeOf(cell) === 'time')
    return { index, heading, isMostly, isRemark }
  })
  const select = (test: (column: (typeof columns)[number]) => boolean): number[] =>
    columns.filter(test).map(({ index }) => index)
  const withShape = (shape: Shape, minLength = 0): number[] =>
    select(
      ({ isMostly, isRemark }) => !isRemark && isMostly((cell) => shapeOf(cell) === shape && cell.length >= minLength),
    )
  const headed = select(({ heading, isMostly }) => isNameHeading(heading) && !isMostly(hasMark))
  const keys = chosen.every((each) => headings.includes(each)) ? select(({ heading }) => chosen.includes(heading)) : []
  const firstLink = data.find(isLinked)?.cells.findIndex(hasMark) ?? width
  const texts = withShape('text')
  const names = [headed, keys, texts.filter((column) => column < firstLink)].find(({ length }) => length > 0) ?? texts
  // A tutor's address or a course's number is shared by different names.
  const isPersonal = (column: number): boolean => {
    const filled = data.filter(({ cells }) => cells[column])
    const count = (of: readonly number[]): number =>
      new Set(filled.map((row) => `${normalizeName(joinCells(row, [column]))}\n${sortWords(joinCells(row, of))}`)).size
    return count([]) === count(names)
  }
  const ids = [...withShape('email'), ...withShape('number', MIN_ID_LENGTH)].filter(isPersonal)
  return { names, keys, ids, others: select(({ isRemark }) => !isRemark) }
}

/** Returns undefined if the text is not a table. `chosen` has the headings that the teacher says identify a learner. */
export function readClassTable({ text, linksIn }: MarkedText, chosen: readonly string[]): readonly Entry[] | undefined {
  const { rows: all, separator } = parseDelimited(text, { hasFreeText: true })
  if (separator === ' ') return undefined
  const rows = all.filter(({ cells }) => !/^([-:]+|```\w*)$/.test(cells.join('')))
  const header = findHeader(rows, chosen)
  const headings = headingsOf(header)
  const linked = rows.filter(isLinked)
  const hasLinkCell = ({ cells }: Row): boolean =>
    cells.filter(Boolean).length > 1 &&
    cells.slice(0, cells.findIndex(hasMark) + 1).some((cell) => hasMark(cell) && splitAtMarks(cell)[0] === '')
  const start = header ? rows.indexOf(header) + 1 : 0
  const hasColumns = (linked.length > 0 ? linked : rows.slice(start)).some(({ cells }) => cells.length > 1)
  if (!hasColumns || (!header && (linked.length === 0 || !linked.every(hasLinkCell)))) return undefined
  const data = new Set(rows.slice(start).filter((row) => !isAside(row) && `${headingsOf(row)}` !== `${headings}`))
  const { names, keys, ids, others } = classifyColumns([...data], headings, chosen)
  return rows.flatMap((row): Entry | [] => {
    const { cells, line } = row
    if (row === header && headings.some((heading) => isNameHeading(heading) || chosen.includes(heading))) return []
    if (!data.has(row)) return { line, name: '', links: [], skipped: cells.filter(Boolean).join(', ') }
    const links = linksIn(cells.join(' '))
    const key = joinCells(row, keys)
    const ownIds = [key, ...ids.map((column) => cells[column] ?? '')].filter(Boolean)
    const [id = ''] = ownIds
    const name = joinCells(row, names) || id || joinCells(row, others)
    const details = cells.flatMap((cell, column) =>
      cell === '' || hasMark(cell) || names.includes(column)
        ? []
        : [header?.cells[column], cell].filter(Boolean).join(': '),
    )
    // Only an identifier can show that a row without a link belongs to the learner of another row.
    const variant = id || (name !== '' && links.length > 0 ? joinCells(row, others) : `line ${line}`)
    return { line, name, links, key, ids: ownIds, variant, details: details.join('; ') }
  })
}
