import type { ImportFailure } from './lesson.ts'

/** Characters in all files of one import. Parsed traces take about three times as many bytes. */
export const MAX_SOURCE_LENGTH = 100_000_000

export interface SpecFile {
  /** What messages call it, such as its path. */
  readonly name: string
  readonly text: string
  /** For a configuration file: the key of the service or call that it configures. */
  readonly target?: string | undefined
}

export interface SpecImportOptions {
  /** The valid specification to merge into. */
  readonly current?: string | undefined
  /** The ratio of requests that were traced. */
  readonly samplingRate?: number | undefined
  /** Names of services to leave out. */
  readonly omit?: readonly string[] | undefined
}

/** Builds a valid specification from files that describe a real system. Never throws. */
export type SpecImporter = (
  files: readonly SpecFile[],
  options: SpecImportOptions,
) => Promise<{ readonly text: string; readonly notices: readonly string[] } | ImportFailure>
