import type { ImportFailure } from '../../../../contract/lesson.ts'
import { MAX_SOURCE_LENGTH } from '../../../../contract/spec-import.ts'
import { describeTooLong, type ReadFiles, readSourceFiles } from '../../../../labs/system/importers/read-files.ts'
import type { SourceFile } from '../../../../labs/system/importers/reader.ts'
import { decodeText } from '../../../../scenario/encoding.ts'

export interface ReadRequest {
  readonly files: readonly File[]
  /** Typed or pasted text, which counts as one more file. */
  readonly text: string
  readonly samplingRate: number | undefined
}

export type ReadResult = ReadFiles | ImportFailure

export type ReadResponse = { readonly progress: number } | { readonly read: ReadResult }

/** Reads the input of the import dialog. Rejects only if a reader cannot be loaded. */
export async function readInput(
  { files, samplingRate, text }: ReadRequest,
  onProgress?: (ratio: number) => void,
): Promise<ReadResult> {
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_SOURCE_LENGTH)
    return { failed: describeTooLong(MAX_SOURCE_LENGTH) }
  const sources: SourceFile[] = text.trim() === '' ? [] : [{ name: '', text }]
  for (const file of files) {
    const bytes = await file.arrayBuffer().catch(() => undefined)
    if (!bytes) return { failed: `${file.name} could not be read.` }
    sources.push({ name: file.name, text: decodeText(new Uint8Array(bytes)) })
  }
  return readSourceFiles(sources, { samplingRate, onProgress })
}
