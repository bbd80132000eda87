import type { ImportFailure } from '../../contract/lesson.ts'
import { MAX_SOURCE_LENGTH } from '../../contract/spec-import.ts'
import { describeTooLong, type ReadFiles, readSourceFiles } from './read-files.ts'
import type { SourceFile } from './reader.ts'

/** The input of the page's import dialog. */
export interface ReadRequest {
  readonly files: readonly File[]
  /** Typed or pasted text, which counts as one more file. */
  readonly text: string
  readonly samplingRate: number | undefined
  readonly keepPaths: boolean
}

export type ReadResult = ReadFiles | ImportFailure

export type ReadResponse = { readonly progress: number } | { readonly read: ReadResult }

/** Decodes and reads the input, and responds with its progress. Rejects only if a reader cannot be loaded. */
export async function readInput(
  { files, keepPaths, samplingRate, text }: ReadRequest,
  decode: (bytes: Uint8Array) => string,
  respond: (response: ReadResponse) => void,
): Promise<void> {
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_SOURCE_LENGTH)
    return respond({ read: { failed: describeTooLong(MAX_SOURCE_LENGTH) } })
  const sources: SourceFile[] = text.trim() === '' ? [] : [{ name: '', text }]
  for (const file of files) {
    const bytes = await file.arrayBuffer().catch(() => undefined)
    if (!bytes) return respond({ read: { failed: `${file.name} could not be read.` } })
    sources.push({ name: file.name, isInFolder: file.name.includes('/'), text: decode(new Uint8Array(bytes)) })
  }
  respond({
    read: await readSourceFiles(sources, { keepPaths, samplingRate, onProgress: (progress) => respond({ progress }) }),
  })
}
