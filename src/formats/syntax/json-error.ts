// Locates JSON syntax errors with a separate parser, because the messages of `JSON.parse` differ between browsers, and
// Safari's have no position.
import { printParseErrorCode, visit } from 'jsonc-parser'
import { lineAt } from './line-number.ts'

interface JsonError {
  readonly message: string
  /** The text is valid until it ends inside an object or array. */
  readonly isCutOff: boolean
}

type ErrorCode = ReturnType<typeof printParseErrorCode>

/** The first token that the parser rejects. Throwing it stops the parser, which would otherwise recover. */
class RejectedToken extends Error {
  code: ErrorCode = '<unknown ParseErrorCode>'
  start = 0
  end = 0
}

const causes: Partial<Record<ErrorCode, string>> = {
  InvalidSymbol: 'keys and strings need straight double quotes',
  InvalidCommentToken: 'comments are not allowed',
  InvalidEscapeCharacter: 'a backslash must be doubled',
  InvalidUnicode: 'a backslash must be doubled',
  UnexpectedEndOfString: 'a closing quote is missing',
  UnexpectedEndOfNumber: 'a number is incomplete',
  PropertyNameExpected: 'expected a key',
  ColonExpected: 'expected a colon',
  ValueExpected: 'expected a value',
  CommaExpected: 'expected a comma',
}

function describeToken(text: string, { code, start, end }: RejectedToken): JsonError {
  const token = text.slice(start, end)
  const before = text.slice(0, start).trimEnd()
  const isLast = text.slice(end).trim() === ''
  const at = (offset: number, cause: string, isCutOff = false): JsonError => ({
    message: `Line ${lineAt(text, offset)} is not valid JSON: ${cause}.`,
    isCutOff,
  })
  if (token === '') return at(before.length, 'the text ends before its closing bracket', true)
  if (/^[}\]]/.test(token) && before.endsWith(',')) return at(before.length, `remove the comma before ${token}`)
  if (/^(NaN|Infinity)$/.test(token)) return at(start, `replace ${token} with a finite number`)
  const cause = token.startsWith('#') ? causes.InvalidCommentToken : causes[code]
  // A scanner error in the last token means that the text was cut off in the middle of that token.
  return at(start, cause ?? 'it has an unexpected character', isLast && !code.endsWith('Expected'))
}

/** Finds the first syntax error in JSON or JSON Lines. */
export function findJsonError(text: string): JsonError | undefined {
  for (let from = 0; ;) {
    const onError = (code: number, offset: number, length: number): never => {
      const start = from + offset
      throw Object.assign(new RejectedToken(), { code: printParseErrorCode(code), start, end: start + length })
    }
    try {
      visit(text.slice(from), { onError }, { disallowComments: true, allowEmptyContent: true })
      return undefined
    } catch (error) {
      // The parser is recursive, so the only other error is a stack overflow.
      if (!(error instanceof RejectedToken)) return { message: 'The JSON is nested too deeply.', isCutOff: false }
      if (error.code !== 'EndOfFileExpected') return describeToken(text, error)
      from = error.start
    }
  }
}

/** Describes the first syntax error in JSON or JSON Lines, or returns undefined if there is none. */
export const describeJsonError = (text: string): string | undefined => findJsonError(text)?.message
