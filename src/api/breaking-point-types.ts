import type { ExecutionOptions, ImportedConfig, ScenarioOptions, SettingSources, Settings } from './types.ts'

export interface BreakingPointOptions
  extends Pick<ScenarioOptions, 'set' | 'until' | 'onWarning'>,
    Omit<ExecutionOptions, 'jobs'> {
  /**
   * The result of `importConfig`, or its `settings`. If given, the search assumes a value for each setting, such as the
   * load, that neither the import, the scenario nor the `set` option specifies.
   */
  readonly imported?: ImportedConfig | Settings | undefined
  /** The playground's address, for the links. Default: `http://localhost:4173/`. */
  readonly site?: string | undefined
}

export interface ConfigOptions extends Omit<BreakingPointOptions, 'imported' | 'until'> {
  /** The entry to test, if the text configures several. Default: all, and the search runs for the first. */
  readonly name?: string | undefined
}

/** A tested amount of load or of a fault, such as a startup time of 30 s, with a link that opens its simulation. */
export interface LinkedValue {
  /** The tested amount, in the result's `unit`. A duration is in milliseconds, and a ratio from 0 to 1. */
  readonly value: number
  /**
   * A URL that opens the simulation in the playground. A failing one opens at its failure, beside a passing one. Absent
   * if the URL would be too long.
   */
  readonly link?: string
}

/** The keys and lines of a configuration on which a calculated result rests. */
interface ConfigCitation {
  /** In sentences: "Read from shop: periodSeconds (line 15). Left at the default: failureThreshold." */
  readonly text: string
  readonly fields: readonly {
    /** The lab's setting that the key gives. */
    readonly setting: string
    /** As the file spells it. For a value without a key, such as an argument, the setting's label. */
    readonly key: string
    /** Whether the file states the value, leaves it to its program's default, or `set` overrides it. */
    readonly source: 'file' | 'default' | 'user'
    /** Counts from 1. A default has none. */
    readonly line?: number
    /** The file's name, if it has one. */
    readonly file?: string
  }[]
}

/** The result of one search: how much load, or how severe a fault, a simulated system tolerates before it fails. */
export interface LabBreakingPoint {
  readonly key: string
  /**
   * What the search varied: a setting (`startTime`), an action's argument (`burst.calls`), or the duration of the fault
   * that an action begins (`dbDown.length`).
   */
  readonly quantity: string
  readonly unit: string
  readonly question: string
  /** The result in sentences, such as "A start of up to 20 s holds. From 30 s, the pod restarts forever." */
  readonly text: string
  /** Given after an import, for what the configuration's own values decide. */
  readonly citation?: ConfigCitation
  /**
   * Whether a formula or the search gave values (`searched`), none apply to these settings (`inapplicable`), the search
   * could not finish (`unfinished`) or a setting is unknown (`blocked`). Without values, `text` gives the reason.
   */
  readonly status: 'searched' | 'inapplicable' | 'unfinished' | 'blocked'
  /** Set if ordinary operation runs into the result, as with a missing probe. Such results come first. */
  readonly isProblem?: true
  /**
   * The limit, if the settings alone decide it. Milder values than `safe` hold, and harsher ones than `fatal` fail.
   * A count also holds at `safe` and fails at `fatal`. `holds` and `breaks` are then examples on either side.
   */
  readonly limit?: { readonly safe: number; readonly fatal: number }
  /** The settings that the import assumed or could not read, and that this result needs. Give them in `set`. */
  readonly blockedBy?: readonly string[]
  /** The ends of the searched range. Where less is worse, as with too little traffic, `harshest` is the smaller. */
  readonly range: { readonly mildest: number; readonly harshest: number }
  /** The most severe tested value up to which every simulation passed. Null if there is none. */
  readonly holds: LinkedValue | null
  /** The mildest tested value at which every simulation failed, past the values that pass. Null if there is none. */
  readonly breaks: LinkedValue | null
  /** The mildest tested value at which some simulations did not pass. Null if some value failed in all of them. */
  readonly breaksSometimes: LinkedValue | null
  /**
   * The result of a second search, made only if no value failed, with `settings` that the real system may have although
   * its configuration file does not show them, such as a liveness probe that checks the database.
   */
  readonly whatIf?: Pick<LabBreakingPoint, 'limit' | 'holds' | 'breaks' | 'breaksSometimes'> & {
    readonly settings: LabBreakingPoint['decidedBy']
  }
  /** The settings that decide the result, with their current values. Changing each one reversed a test's outcome. */
  readonly decidedBy: Settings
  /** The operating conditions on which the result depends and which no configuration file states, such as the load. */
  readonly dependsOn: Settings
  /** The load or fault size that the given scenario already has, if it is more severe than the last passing value. */
  readonly exceededBy?: number
}

/** What `setpoint-sim --breaking-points --json` prints. */
export interface BreakingPointReport {
  readonly lab: string
  readonly semantics: number
  /** The values assumed for settings that the imported configuration did not state, such as the load. */
  readonly assumed: Settings
  /** After an import, the source of each setting that is in use. */
  readonly sources?: SettingSources
  /** One result per question, the most urgent first: those whose last passing value the scenario already exceeds. */
  readonly breakingPoints: readonly LabBreakingPoint[]
}

/** What `setpoint-sim --import FILE --breaking-points --json` prints without `--lab`. */
export interface ConfigReport {
  /** The labs that read the configuration, each with what it assumed. */
  readonly labs: readonly Omit<BreakingPointReport, 'breakingPoints'>[]
  /** The results of every entry: problems first, then the limits that the configuration's own values decide. */
  readonly breakingPoints: readonly (LabBreakingPoint & {
    readonly lab: string
    /** The workload, breaker, location or route, if the configuration names it. Only a lab's first one has links. */
    readonly entry?: string
  })[]
}
