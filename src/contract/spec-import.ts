import type { ImportFailure } from './lesson.ts'

/** Characters in all files of one import. Parsed traces take about three times as many bytes. */
export const MAX_SOURCE_LENGTH = 100_000_000

/** Whether a path is that of a file with variables, such as `.env`, `.env.prod` or `db.env`. */
export const isEnvFile = (path: string): boolean =>
  /(?:^|[\\/.])env(?:[.-][\w.-]+)?$/i.test(path) && !/\.(?:ya?ml|jsonl?|mmd|md|[jt]s|py)$/i.test(path)

/** Whether an import of a folder looks at the file with this name. */
export const isFolderSource = (name: string): boolean =>
  isEnvFile(name) || /^[^.].*\.(?:ya?ml|jsonl?|ndjson|mmd|mermaid|conf|cfg)$|^Caddyfile$/i.test(name)

/** Whether an import of a folder looks into the subfolder with this name. */
export const isSearchedFolder = (name: string): boolean => !/^\.|^(?:node_modules|vendor|venv)$/.test(name)

export interface SpecFile {
  /** What messages call it, such as its path. */
  readonly name: string
  readonly text: string
  /** For a configuration file: the key of the service or call that it configures. */
  readonly target?: string | undefined
  /** The user chose its folder, so it is skipped if it describes no services. */
  readonly isInFolder?: boolean
}

export interface SpecImportOptions {
  /** The valid specification to merge into. */
  readonly current?: string | undefined
  /** The ratio of requests that were traced. */
  readonly samplingRate?: number | undefined
  /** Names of services to leave out. */
  readonly omit?: readonly string[] | undefined
  /** Reads a file that a Compose file refers to, such as `.env`. Returns undefined if there is none. */
  readonly readFile?: ((path: string) => string | undefined) | undefined
}

/** Builds a valid specification from files that describe a real system. Never throws. */
export type SpecImporter = (
  files: readonly SpecFile[],
  options: SpecImportOptions,
) => Promise<{ readonly text: string; readonly notices: readonly string[] } | ImportFailure>
