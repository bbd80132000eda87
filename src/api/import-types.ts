import type { Input } from './types.ts'

// The public types of `importSystem`.

export interface SystemFile {
  /** What messages call the file, such as its path. */
  readonly name: string
  readonly text: string
  /** For a configuration file: the service or call that it configures, such as `web` or `web.calls.db`. */
  readonly target?: string | undefined
}

export interface ImportSystemOptions {
  /** The YAML of a system to merge the files into. */
  readonly system?: string | undefined
  /** The ratio of requests that were traced, above 0 and at most 1. Defaults to 1, with a warning. */
  readonly samplingRate?: number | undefined
  /** Keeps the words of traced paths that could be the names of users or things. */
  readonly keepPaths?: boolean | undefined
  /** Names of services to leave out. */
  readonly omit?: readonly string[] | undefined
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

export interface ImportedSystem {
  /** The system as YAML. Pass `{ system }` as the input of another function. */
  readonly system: string
  /** The system as a scenario, whose `params.spec` is the YAML. */
  readonly scenario: Input
  /** The parameters whose value is guessed. */
  readonly guessed: readonly string[]
  /** One for each entry operation in the traces. */
  readonly checks: readonly TraceCheck[]
  /** Assumptions, and parts of the files that were left out. */
  readonly warnings: readonly string[]
}
