import { transform } from 'sucrase'
import { CodeError } from '../../contract/design/code-slot.ts'
import { MAX_CODE_LENGTH } from '../../contract/param.ts'
import { detectOtherLanguage } from './language.ts'

/** Ordinary code needs fewer than ten reads per character. */
const MAX_READS = 100 * MAX_CODE_LENGTH

const tooDeep = (): CodeError => new CodeError('syntax', 'The code is nested too deeply to be read. Simplify it.')

/** Counts the parser's reads, because it backtracks exponentially on nested brackets. */
class MeteredSource extends String {
  #reads = 0

  override charCodeAt(index: number): number {
    this.#reads += 1
    if (this.#reads > MAX_READS) throw tooDeep()
    return super.charCodeAt(index)
  }
}

/** Converts TypeScript to a CommonJS script with the same line numbers. It runs nothing. Throws `CodeError`. */
export function transpile(source: string): string {
  if (source.length > MAX_CODE_LENGTH)
    throw new CodeError('size', `Code can have at most ${MAX_CODE_LENGTH} characters; this has ${source.length}.`)
  try {
    const metered = new MeteredSource(source) as unknown as string
    return transform(metered, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code
  } catch (error) {
    if (error instanceof CodeError) throw error
    const { loc, message, name } = error as Error & { readonly loc?: { readonly line: number } }
    // Firefox reports a stack overflow as an InternalError.
    if (name === 'RangeError' || name === 'InternalError') throw tooDeep()
    const language = detectOtherLanguage(source)
    if (language) throw new CodeError('syntax', `This looks like ${language}, but TypeScript is expected.`, loc?.line)
    throw new CodeError('syntax', `Syntax error: ${message.replace(/\.? \(\d+:\d+\)$/, '')}.`, loc?.line)
  }
}
