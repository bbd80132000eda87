import { existsSync, readFileSync, statSync } from 'node:fs'
import type { AnyLab } from '../contract/lab.ts'
import { MAX_SPEC_LENGTH } from '../contract/param.ts'
import { asSystem } from '../contract/system/lab.ts'
import { decodeText, EncodingError } from '../scenario/encoding.ts'
import { quoteUntrusted, sizeLimitNotice } from '../scenario/notice.ts'
import { UsageError } from './sim-arguments.ts'

/** The error for an input file that is not UTF-8 text. */
export class FileEncodingError extends UsageError {
  override readonly cause: EncodingError

  constructor(cause: EncodingError) {
    super(cause.message)
    this.cause = cause
  }
}

const toUsageError = (error: unknown, what: string): UsageError =>
  error instanceof EncodingError ? new FileEncodingError(error) : new UsageError(`${what} cannot be read.`)

/** Reads a text file. Throws `UsageError` if it is unreadable or has too many characters. */
export function readTextFile(path: string, maxLength: number): string {
  let text: string | undefined
  try {
    // No supported encoding needs more than 3 bytes per character, plus a byte order mark.
    if (statSync(path).size <= 3 * (maxLength + 1) || statSync(path).isDirectory())
      text = decodeText(readFileSync(path), { name: path })
  } catch (error) {
    throw toUsageError(error, `The file ${quoteUntrusted(path)}`)
  }
  if (text === undefined || text.length > maxLength) throw new UsageError(`${path}: ${sizeLimitNotice(maxLength)}`)
  return text
}

/** A pipe can be read only once, but a command resolves its scenario several times. */
const pipedTexts = new Map<string, string>()

/** Reads a file, or standard input for `-`. */
function readSystemText(path: string): string {
  if (path !== '-' && !(existsSync(path) && statSync(path).isFIFO())) return readTextFile(path, MAX_SPEC_LENGTH)
  try {
    const text = pipedTexts.get(path) ?? decodeText(readFileSync(path === '-' ? 0 : path))
    pipedTexts.set(path, text)
    return text
  } catch (error) {
    throw toUsageError(error, path === '-' ? 'Standard input' : `The pipe ${quoteUntrusted(path)}`)
  }
}

/** Compiles a system file. Throws `UsageError` with one `file:line:column: message` line for each error. */
export function readSystemFile(path: string, named: AnyLab): AnyLab {
  const { id } = named
  const derive = asSystem(named)?.derive
  if (!derive) throw new UsageError(`A system file cannot be used with the lab ${id}.`)
  const { lab, diagnostics } = derive(readSystemText(path))
  if (lab) return lab
  const name = path === '-' ? '<stdin>' : path
  throw new UsageError(
    diagnostics.map(({ line, column, message }) => `${name}:${line}:${column}: ${message}`).join('\n'),
  )
}
