import type { Millis } from '../base/units.ts'
import type { Params, ParamValues, Scoped, Values } from './param.ts'

/** An act or parameter change scheduled at a virtual time. */
export interface PlannedAct {
  readonly at: Millis
  /** Name of an act of the lab; absent when parameters are set directly. */
  readonly do?: string
  readonly with?: Readonly<Record<string, number>>
  readonly set?: ParamValues
}

/** Playback speed as a multiple of real time. */
export type Speed = 0.1 | 0.25 | 0.5 | 1 | 2 | 5 | 10 | 20 | 50 | 100 | 200 | 500 | 1000 | 3600

/**
 * A predicate on a run: a probe is within bounds, a part has occurred `times` times (default 1), or a time is reached.
 * Used by pause points, breakpoints and goals.
 */
export type Condition = Goal | { readonly part: string; readonly times?: number } | { readonly at: Millis }

/**
 * The run that a scenario is compared with, typically without the mechanism or with a fix. Its settings and acts are
 * applied on top of the scenario's.
 */
export interface Baseline<P extends Params> {
  /** Label for the baseline's values: "without the breaker". */
  readonly title: string
  readonly set?: Partial<Values<P>>
  readonly acts?: readonly PlannedAct[]
  /** Set to false to drop the scenario's own acts. */
  readonly keepActs?: boolean
}

/**
 * A named scenario. The parameters, acts and seed of a released preset never change, because short links depend on
 * them.
 */
export interface Preset<P extends Params> {
  readonly key: string
  readonly title: string
  /** One sentence that tells the user what to watch. */
  readonly watch: string
  readonly description: string
  readonly params: Partial<Values<P>>
  readonly acts: readonly PlannedAct[]
  readonly seed: number
  /** Initial playback speed. Defaults to real time. */
  readonly speed?: Speed
  /** Initial position. Defaults to the start of the run. */
  readonly from?: Millis
  /** Changes the playback speed at the given time, unless the user has chosen a speed. */
  readonly later?: { readonly from: Millis; readonly speed: Speed }
  /** The act on the main fault button and the act that reverts it. Defaults to those of the first preset. */
  readonly fault?: readonly [act: string, back?: string]
  /**
   * The point at which the preset has demonstrated its effect. The first preset must reach it within 20 s of playback.
   */
  readonly pauseAt?: Condition
  /**
   * Shown at the pause point. `{probe}` is replaced by the probe's value, and `{against.probe}` by its value in the
   * baseline.
   */
  readonly summary?: readonly [headline: string, result: string]
  readonly baseline?: Baseline<P>
  /** Minimum number of occurrences of each part by the given time. The contract tests check it. */
  readonly shows: { readonly by: Millis; readonly parts: Readonly<Record<string, number>> }
}

/** Inclusive bounds on a probe. A probe without a value never meets them. */
export interface Goal {
  readonly probe: string
  readonly atMost?: number
  readonly atLeast?: number
  /** How long the probe must stay within the bounds continuously. */
  readonly for?: Millis
}

/**
 * A randomised search for a safety violation. Each run draws a seed, faults and settings. A violating run is shrunk to
 * a minimal scenario that the user can open.
 */
export interface Search<P extends Params> {
  readonly key: string
  readonly title: string
  /** Describes the violation and the search space. */
  readonly text: string
  /** The part that signals a violation: `storage.conflicts`. */
  readonly part: string
  /** Acts that the search may inject at any time, repeatedly. */
  readonly acts: readonly string[]
  /** Maximum number of acts per run. */
  readonly maxActs: number
  /** Candidate values for randomised parameters. Other parameters keep the user's values. */
  readonly varies: { readonly [K in keyof P]?: readonly Values<P>[K][] }
  /** How long each run lasts. */
  readonly until: Millis
  /** Default number of runs. */
  readonly runs: number
  /**
   * Test cases: settings for which the search must find a violation within `runs`, and settings for which it must not.
   */
  readonly finds: Partial<Values<P>>
  readonly findsNone: Partial<Values<P>>
}

/** A misconfiguration warning, with a run that demonstrates the consequence. */
export interface Warning<P extends Params> {
  /**
   * The parameter whose control shows the warning. It has at most one warning and is not a main load or fault slider.
   */
  readonly param: keyof P & string
  /** Evaluated only while the control is visible. */
  readonly when: (params: Values<P>) => boolean
  /** Describes the problem. `{name}` is replaced by a parameter value. */
  readonly text: string
  /** Acts of the demonstration run. */
  readonly acts: readonly PlannedAct[]
  /** The failure that the demonstration run reaches by `until`. `message` describes it. */
  readonly failure: Condition
  readonly until: Millis
  readonly message: string
  /** Overrides of the defaults that cause the failure. Used when the user's own settings do not reproduce it. */
  readonly example: Partial<Values<P>>
  /** Overrides of `example` that remove both the warning and the failure. */
  readonly fix: Partial<Values<P>>
}

/** The result of an import: parameter values and a notice for each setting that could not be mapped, or an error. */
export type ImportResult<P extends Params> =
  | {
      readonly set: Partial<Values<P>>
      readonly notices: readonly string[]
      /** Names of the breakers, limits or routes in the file that the user can select. Exports keep the name. */
      readonly names?: readonly string[]
    }
  | ImportFailure

/** The reason why an import failed. */
export interface ImportFailure {
  readonly failed: string
  /** Identifies the failures that callers treat differently. */
  readonly code?: 'invalidYaml' | 'helmTemplate'
  /** Set if the text has nothing for this importer, so that another importer's error or another lab takes precedence. */
  readonly unrecognized?: true
  /** Strings that occur in the text in this order. The error is reported on the line of the last one. */
  readonly near?: readonly string[]
  /** A number that is out of range, in the parameter's unit. The error is reported on the line that it came from. */
  readonly value?: number
}

/** Converts a configuration file or recorded load into the lab's settings. */
export interface Importer<P extends Params> {
  readonly key: string
  /** Button label: "Import a HorizontalPodAutoscaler". */
  readonly label: string
  /** Describes the supported formats. */
  readonly help: string
  /** The settings group that the import affects. */
  readonly group: 'load' | 'mechanism' | 'faults'
  /** Accepted file extensions: ".yaml,.yml". */
  readonly accept: string
  /** A short valid input, used as the field's placeholder. */
  readonly example: string
  /** Maximum input length in characters, checked before `read` is called. Defaults to 2 million. */
  readonly maxLength?: number
  /** Never throws. The second argument selects one of the result's `names` and defaults to the first. */
  readonly read: (text: string, wanted?: string) => Promise<ImportResult<P>>
}

/** A correctness property that is checked after every event. */
export interface Invariant<P extends Params, World> {
  readonly key: string
  readonly label: string
  /** Returns undefined if the invariant does not apply to these settings. Keep it cheap: it runs after every event. */
  readonly holds: (world: World, params: Values<P>, now: Millis) => boolean | undefined
  /** Explains why the invariant does not apply when `holds` returns undefined. */
  readonly unchecked?: string
}

/**
 * How an export format was tested. `compared`: the real program ran it, and its results were compared with the
 * simulation. `validated`: a program or schema accepted it. Parsing the syntax alone does not count as validation.
 */
export interface ExportEvidence {
  readonly level: 'compared' | 'validated'
  readonly tool: string
  readonly note?: string | undefined
}

/** Converts the lab's settings into configuration for a real system. */
export interface Exporter<P extends Params> extends Scoped {
  readonly key: string
  readonly label: string
  readonly language:
    | 'yaml'
    | 'csharp'
    | 'javascript'
    | 'json'
    | 'nginx'
    | 'shell'
    | 'go'
    | 'hcl'
    | 'vcl'
    | 'java'
    | 'scala'
    | 'conf'
    | 'mermaid'
  /** How the format was tested. Without it, the export says that it is unchecked. */
  readonly evidence?: ExportEvidence | undefined
  /**
   * Names the settings in use that do not reach the file. By default, these are the mechanism's changed parameters on
   * which neither the text nor the limitations depend.
   */
  omits?(params: Values<P>): readonly string[]
  /**
   * Returns the configuration, with comments on minor approximations. `name` is the name of the imported resource, if
   * any. It starts with a letter and contains only ASCII letters, digits, `_`, `.` and `-`.
   */
  readonly text: (params: Values<P>, name?: string) => string
  /**
   * Returns one sentence for each of these settings that affects the result but that the target cannot express. An
   * export with limitations does not reproduce the run, so it must not be offered as a fix.
   */
  readonly limitations?: (params: Values<P>) => readonly string[]
}
