// Keeps the positions in an imported text beside the result of `importConfig`, which must stay plain data.
import type { Reading } from '../scenario/breaking-points/citation.ts'
import type { RunRequest } from './request.ts'

const readsByImport = new WeakMap<object, readonly Reading[]>()

export function rememberReads<Result extends object>(result: Result, reads: readonly Reading[]): Result {
  readsByImport.set(result, reads)
  return result
}

/** Lets a request's results cite the text, if `imported` is the very object that `importConfig` returned. */
export const withReads = (request: RunRequest, imported: object | undefined): RunRequest =>
  request.imported && imported
    ? { ...request, imported: { ...request.imported, reads: readsByImport.get(imported) } }
    : request
