/** A row's unquoted, trimmed cells and its location, such as "line 3". */
export interface Row {
  readonly cells: readonly string[]
  readonly location: string
}

export interface NumberedRow extends Row {
  readonly line: number
}

/** Parsed rows and the detected delimiter. */
export interface DelimitedText {
  readonly rows: readonly NumberedRow[]
  readonly separator: string
}

/** Delimiters in order of preference. A space is the fallback. */
const separators = ['\t', ';', ',', '|'] as const
/** Number of lines sampled to detect the delimiter. */
const SAMPLE_LINES = 40
/** Maximum lines in a quoted cell. A quote that is not closed by then is a literal character. */
const MAX_QUOTED = 50
/** A form's response may hold a whole program. */
const MAX_QUOTED_FREE_TEXT = 1000

const isOpen = (line: string): boolean => (line.match(/"/g)?.length ?? 0) % 2 === 1

/** Yields records with their starting line numbers, keeping quoted line breaks inside a record. */
function* wholeLines(text: string, hasFreeText: boolean): Generator<readonly [line: string, number: number]> {
  const lines = text.split(/\r\n|\n|\r/)
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] as string
    if (!isOpen(line) || (hasFreeText && !/(^|[,;\t|]) *"/.test(line))) {
      yield [line, at + 1]
      continue
    }
    const closing = lines.slice(at + 1, at + 1 + (hasFreeText ? MAX_QUOTED_FREE_TEXT : MAX_QUOTED)).findIndex(isOpen)
    const more = hasFreeText && !/" *([,;\t|]|$)/.test(lines[at + 1 + closing]!) ? -1 : closing
    yield [[line, ...lines.slice(at + 1, at + 2 + more)].join('\n'), at + 1]
    at += more + 1
  }
}

/** Splits a record into cells. Delimiters inside quotes or braces, as in `{job="a", pod="b"}`, do not split. */
function cellsOf(line: string, separator: string, hasFreeText = false): readonly string[] {
  if (!/["{]/.test(line)) return line.split(separator).map((cell) => cell.trim())
  const cells = ['']
  let held = ''
  for (let at = 0; at < line.length; at += 1) {
    const sign = line[at] as string
    const cell = cells[cells.length - 1] as string
    if (held === '' && sign === separator) cells.push('')
    else if (held === '' && sign === '"' && cell.trim() === '') held = '"'
    else if (held === '"' && sign === '"' && line[at + 1] !== '"') held = ''
    else {
      if (held === '"' && sign === '"') at += 1
      if (!hasFreeText && held !== '"' && '{}'.includes(sign)) held = sign === '{' ? '{' : ''
      cells[cells.length - 1] = cell + sign
    }
  }
  return cells.map((cell) => cell.trim())
}

function splitLastWord(line: string): readonly string[] {
  const at = line.lastIndexOf(' ')
  return at < 0 ? [line] : [line.slice(0, at).trim(), line.slice(at + 1)]
}

/** Picks the delimiter that gives the most consistent column count. */
function separatorOf(lines: readonly string[]): string {
  const agree = separators.map((separator) => {
    const counts = lines.map((line) => cellsOf(line, separator).length).filter((count) => count > 1)
    return counts.reduce((max, count) => Math.max(max, counts.filter((other) => other === count).length), 0)
  })
  const max = Math.max(...agree)
  return max === 0 ? ' ' : (separators[agree.indexOf(max)] as string)
}

/**
 * Parses text delimited by commas, semicolons, tabs or pipes. Without a delimiter, each line's last word is a separate
 * cell. Skips blank lines and `#` comments, and honours `sep=;`. In a table that `hasFreeText`, such as a form's
 * responses, `#`, braces and stray quotes are ordinary characters.
 */
export function parseDelimited(text: string, { hasFreeText = false } = {}): DelimitedText {
  const declared = /^sep=(.)\r?$/im.exec(text.slice(0, 10))?.[1]
  const ignored = hasFreeText ? /^\s*$|^sep=.$/i : /^\s*(#|$)|^sep=.$/i
  const lines = [...wholeLines(text, hasFreeText)].filter(([line]) => !ignored.test(line))
  const separator = declared ?? separatorOf(lines.slice(0, SAMPLE_LINES).map(([line]) => line))
  const cells = (line: string): readonly string[] =>
    separator === ' ' ? splitLastWord(line.trim()) : cellsOf(line, separator, hasFreeText)
  const rows = lines.map(([line, number]) => ({ cells: cells(line), location: `line ${number}`, line: number }))
  return { rows: rows.filter((row) => row.cells.some((cell) => cell !== '')), separator }
}
