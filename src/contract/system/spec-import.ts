import { formatCount } from '../../base/units.ts'
import type { ImportFailure } from '../tools.ts'

/** Characters in all files of one import. Parsed traces take about three times as many bytes. */
export const MAX_SOURCE_LENGTH = 100_000_000

/** Whether a path is that of a file with variables, such as `.env`, `.env.prod` or `db.env`. */
export const isEnvFile = (path: string): boolean =>
  /(?:^|[\\/.])env(?:[.-][\w.-]+)?$/i.test(path) && !/\.(?:ya?ml|jsonl?|mmd|md|[jt]s|py)$/i.test(path)

/** Whether an import of a folder looks at the file with this name. */
export const isFolderSource = (name: string): boolean =>
  isEnvFile(name) ||
  /^[^.].*\.(?:ya?ml|jsonl?|ndjson|mmd|mermaid|conf|conf\.template|cfg)$|^(?:Caddyfile|Kustomization)$/i.test(name)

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
  /** The title of a new system whose sources declare none. */
  readonly name?: string | undefined
  /** The valid specification to merge into. */
  readonly current?: string | undefined
  /** The ratio of requests that were traced. */
  readonly samplingRate?: number | undefined
  /** Keeps the words of traced paths that could be the names of users or things. */
  readonly keepPaths?: boolean | undefined
  /** Names of services to leave out. */
  readonly omit?: readonly string[] | undefined
  /** Reads a file that a Compose file refers to, such as `.env`. Returns undefined if there is none. */
  readonly readFile?: ((path: string) => string | undefined) | undefined
}

/** The comparison of one entry operation with its traces. */
export interface TraceCheck {
  /** Its key, such as `web.operations.checkout`. */
  readonly operation: string
  readonly title: string
  /** The number of traced requests. */
  readonly requests: number
  readonly matches: boolean
  /** A sentence for each figure that differs, with both values. */
  readonly differences: readonly string[]
}

export interface CheckedImport {
  /** The specification, with each mismatch recorded in it. */
  readonly text: string
  /** Empty without traces. */
  readonly checks: readonly TraceCheck[]
}

/** Names the setting that corrects each kind of difference from the traces. */
export const MISMATCH_ADVICE =
  'If a service is needed or called too seldom or too often, change “probability”, “repeat” or “optional” on the calls to ' +
  'it. If a latency differs, change “serviceTime” or “parallel”, or record at a lighter load. For errors, change “errorRate”.'

const SHOWN_DIFFERENCES = 3

export const summarizeChecks = (checks: readonly TraceCheck[]): string =>
  `The model matches its traces for ${checks.filter(({ matches }) => matches).length} ` +
  `of ${formatCount(checks.length, 'entry operations')}.`

export function describeCheck({ differences, matches, requests, title }: TraceCheck): string {
  const hidden = differences.length - SHOWN_DIFFERENCES
  return [
    `${title} ${matches ? 'matches' : 'does not match'} its ${formatCount(requests, 'traced requests')}.`,
    ...differences.slice(0, SHOWN_DIFFERENCES),
    ...(hidden > 0 ? [`It differs in ${formatCount(hidden, 'further figures')}.`] : []),
  ].join(' ')
}

/** Builds a valid specification from files that describe a real system. Never throws. */
export type SpecImporter = (
  files: readonly SpecFile[],
  options: SpecImportOptions,
) => Promise<(CheckedImport & { readonly notices: readonly string[] }) | ImportFailure>
