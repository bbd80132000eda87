/** One line is only a search, unless it is a link, a property, a directive, JSON, a tc command or HAProxy's check. */
const IMPORTABLE = /\n|^<?(?:https?:\/\/|file:\/\/|#\/)\S*$|^[\w.-]+ ?=|[;}]$|^(?:sudo )?tc |\bcheck inter \d/

/** One line that may be a setting or a command: `periodSeconds: 5`, `--max=10` or `CircuitBreaker(3, …)`. */
const MAYBE_SETTING = /^[\w.-]+: | --\w|=\d|\([\d.]|^SET /

/** YAML that has lost its line breaks: `strategy: rollingUpdate: maxSurge: 1`. Log lines rarely have two such keys. */
const JOINED_YAML = /^(?=[\w.-]+: )(?:.*?\b[a-z]+[A-Z]\w*: ){2}/

/** A key with a value, a directive, an arrow, or a row that ends in a number. */
const STRUCTURED_LINE = /^[ \t-]*"?[\w.-]+"? ?[:=]|[;{}\d][ \t]*$|-->/

/** A longer text stays out of the search field. */
const MAX_SEARCH_LENGTH = 5000

/** Whether several lines are rather sentences or a stack trace, for which the search is the whole answer. */
const isProse = (text: string): boolean =>
  text.includes('\n') && text.split(/\r?\n/).filter((line) => STRUCTURED_LINE.test(line)).length < 2

/** What to do with a paste on the home page. `quietly` opens a text if a lab can read it, and reports no failure. */
interface PastePlan {
  readonly isSearch: boolean
  readonly opens: 'files' | 'text' | 'quietly' | undefined
}

export function planPaste(text: string, files: readonly Pick<File, 'type'>[]): PastePlan {
  // Spreadsheets and word processors copy a picture of the text together with it.
  const isPicture = text.trim() !== '' && files.every(({ type }) => type.startsWith('image/'))
  if (files.length > 0 && !isPicture && !text.includes('\t')) return { isSearch: false, opens: 'files' }
  if (text.length > MAX_SEARCH_LENGTH) return { isSearch: false, opens: 'text' }
  if (JOINED_YAML.test(text.trim()) && !text.trim().includes('\n')) return { isSearch: true, opens: 'text' }
  if (!IMPORTABLE.test(text.trim()))
    return { isSearch: true, opens: MAYBE_SETTING.test(text.trim()) ? 'quietly' : undefined }
  return { isSearch: true, opens: isProse(text.trim()) ? 'quietly' : 'text' }
}
