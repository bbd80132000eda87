// Parses scenario files that a user opens. It is separate from `file.ts`, which is in the initial bundle, because
// locating a syntax error needs another JSON parser.
import type { AnyLab } from '../../contract/lab.ts'
import { describeJsonError } from '../../formats/syntax/json-error.ts'
import { cleanPastedText } from '../../formats/syntax/pasted.ts'
import { type FileReadResult, MAX_FILE_LENGTH, parseScenarioFile, unreadable } from './file.ts'

/** Parses a scenario file that a user may have edited, and names the line of a syntax error. Never throws. */
export function parseOpenedFile(text: string, labs: readonly AnyLab[]): FileReadResult {
  const read = parseScenarioFile(text, labs)
  if (read.kind !== 'unreadable' || text.length > MAX_FILE_LENGTH) return read
  const whole = cleanPastedText(text)
  const error = /^\s*(?:\{|\/[/*])/.test(whole) ? describeJsonError(whole) : undefined
  return error ? unreadable(error) : read
}
