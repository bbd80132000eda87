import type { SpecFile, SpecImportOptions } from '../../contract/system/spec-import.ts'
import type { ImportFailure } from '../../contract/tools.ts'
import type { ImportedGraph } from './graph.ts'

export interface SourceFile extends Pick<SpecFile, 'isInFolder'> {
  /** Empty for pasted text. */
  readonly name: string
  readonly text: string
  /** The file's index in the order that the user gave, which is otherwise lost when files are sorted by name. */
  readonly position?: number
}

export interface ReadOptions extends Pick<SpecImportOptions, 'readFile'> {
  /** The ratio of requests that were traced. Absent means that the user has not given it. */
  readonly samplingRate?: number | undefined
  /** Keeps URL path segments that could be user names or other identifiers, instead of replacing them with `{id}`. */
  readonly keepPaths?: boolean | undefined
  /** Receives each file that cannot be read, which then does not fail the import of the others. */
  readonly onSkip?: ((name: string, reason: string) => void) | undefined
  /** Receives the ratio of the input that has been read. */
  readonly onProgress?: ((ratio: number) => void) | undefined
}

/** Reads all files of one kind together, because they may refer to each other. Never throws. */
export type GraphReader = (
  files: readonly SourceFile[],
  options: ReadOptions,
) => ImportedGraph | ImportFailure | Promise<ImportedGraph | ImportFailure>
