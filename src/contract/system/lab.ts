import type { ActEquality, EditedAct } from '../edited-act.ts'
import type { AnyLab } from '../lab.ts'
import type { ParamValues } from '../param.ts'
import type { PlannedAct } from '../preset.ts'
import type { ComparisonSpec } from '../without.ts'
import type { Diagnostics } from './diagnosis.ts'
import type { FaultResponse } from './fault-response.ts'
import type { FixRules } from './fixes.ts'
import type { SpecImporter } from './spec-import.ts'
import type { Tracer } from './tracing.ts'
import type { WeaknessRules } from './weakness.ts'

/** An error or warning in a specification. Lines and columns start at 1. */
export interface SpecDiagnostic {
  readonly line: number
  readonly column: number
  readonly message: string
}

/** The lab that a specification describes, or at least one diagnostic that explains why there is none. */
export interface Derivation<Result = SystemLab> {
  readonly lab?: Result | undefined
  readonly diagnostics: readonly SpecDiagnostic[]
}

/** A system's text and its run's acts after an edit, or why that text would be invalid. */
export type FaultEdit = { readonly text: string; readonly acts: readonly PlannedAct[] } | { readonly problem: string }

/** The builder's lab, which is derived from the text of a system. `defineDerivedLab` creates it. */
export interface SystemLab extends AnyLab {
  /** Returns the lab that another specification describes. Never throws. */
  readonly derive: (text: string) => Derivation
  /**
   * Removes the comments from a system's YAML, except for those that mark an import's guesses. The system runs as
   * before. A built-in example keeps all its comments.
   */
  readonly withoutComments: (text: string) => string
  /** Builds a specification from files. */
  readonly importSpec?: SpecImporter
  /** The acts that the specification schedules, sorted by time. */
  readonly plannedActs: readonly PlannedAct[]
  /** Carries an edit of a run's acts over to the entries of `faults` that scheduled them. */
  readonly editFaults?: (
    before: readonly PlannedAct[],
    after: readonly EditedAct[],
    isSameAct: ActEquality,
  ) => FaultEdit
  /** The builder shows its exporters and challenges at once, so they need no loading. */
  readonly exporters: Awaited<ReturnType<AnyLab['loadTools']>>['exporters']
  readonly challenges: Awaited<ReturnType<AnyLab['loadChallenges']>>
  /** Opens requests as traces, and lets the Why panel follow their failures. */
  readonly tracer: Tracer<ParamValues, unknown, unknown>
  /** The settings of the specification that cannot have an effect with these values. */
  readonly specWarnings?: (params: ParamValues) => readonly SpecDiagnostic[]
  /** The parameters that still have the value that an import guessed. */
  readonly guesses: (params: ParamValues) => readonly string[]
  /** Returns the text in which the settings with these keys are known, and no longer guessed or unstated. */
  readonly confirm?: (keys: readonly string[]) => string
  /** The titles of the entry operations that did not match their traces when imported. */
  readonly mismatches: readonly string[]
  /** The overall health, which the CLI and the API report. */
  health(world: unknown): { readonly key: string; readonly label: string }
  /** What a search for weak points needs to know about the system with these settings. */
  readonly faultResponse: (params: ParamValues) => FaultResponse
  /** The figures by which it is compared with another system. */
  readonly figures: ComparisonSpec
  /** Reads the diagnosis behind the caption. */
  readonly diagnostics: Diagnostics<Parameters<AnyLab['status']>[0], unknown>
  /** Loads the rules for suggested fixes. */
  readonly loadFixRules: () => Promise<FixRules>
  /** Loads the rules that explain the results of a search for weak points. */
  readonly loadWeaknessRules: (params: ParamValues) => Promise<WeaknessRules>
}

/** Whether a lab is the builder's. */
export const isSystem = (lab: AnyLab | undefined): lab is SystemLab => lab !== undefined && 'derive' in lab

/** Returns the lab if it is the builder's. */
export const asSystem = (lab: AnyLab | undefined): SystemLab | undefined => (isSystem(lab) ? lab : undefined)

/** Returns the builder's lab, for code that runs only on systems. Throws for any other lab. */
export function requireSystem(lab: AnyLab): SystemLab {
  if (!isSystem(lab)) throw new Error(`The lab ${lab.id} is not a system.`)
  return lab
}
