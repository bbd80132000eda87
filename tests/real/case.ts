import type { Millis } from '../../src/base/units.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import type { Sandbox } from './sandbox.ts'
import type { Tolerance } from './tolerance.ts'

export interface Arrival {
  readonly at: Millis
  /** The values recorded with the part that marks the arrival, if any. */
  readonly values: readonly number[]
}

/** The inputs of a simulated run. It omits the results, so that a driver cannot depend on them. */
export interface Run {
  /** The file that a user would download. */
  readonly text: string
  /** Returns another export of the same run. */
  readonly exportOf: (key: string) => string
  readonly arrivals: readonly Arrival[]
  readonly acts: Scenario['acts']
  readonly setting: (name: string, at?: Millis) => ParamValues[string]
}

/** Measured counts by probe key. */
export type Counts = Readonly<Record<string, number>>

type Measurement = () => Promise<Counts>

/** A scenario that runs both in the simulation and in a real program. */
export interface Case {
  readonly title: string
  readonly lab: string
  /** Omitted for a system whose driver reads the specification itself. */
  readonly exporter?: string
  /** Overrides the lab's defaults. */
  readonly set: ParamValues
  readonly acts?: readonly PlannedAct[]
  readonly duration: Millis
  /** The counter or part that marks an arrival, and the settings that end the load after `duration`. */
  readonly load?: { readonly probe?: string; readonly part?: string; readonly stop?: ParamValues }
  /** The probes to compare. */
  readonly compare: Readonly<Record<string, Tolerance>>
  /** Declares a known difference: the counts must differ, by at most `bound`, and the export must disclose it. */
  readonly differs?: { readonly disclosure: RegExp; readonly bound: number }
  /** Breaks the export on purpose. The comparison must detect it, which proves that the case can fail. */
  readonly control?: { readonly title: string; readonly edit: (text: string) => string }
  /** Starts the program and returns the measurement. They are separate so that no startup delays a replay. */
  readonly start: (run: Run, sandbox: Sandbox) => Measurement | Promise<Measurement>
}

export interface Program {
  readonly name: string
  readonly install: string
  /** Returns undefined if the program is not installed. */
  readonly version: () => string | undefined
  readonly cases: readonly Case[]
}

/** Replaces text and throws if it is absent, so that a changed export cannot turn an edit into a no-op. */
export function replaceRequired(text: string, pattern: string | RegExp, replacement: string): string {
  const edited = text.replace(pattern, replacement)
  if (edited === text) throw new Error(`The export no longer contains ${pattern}. Update this case.`)
  return edited
}

/** Acts that make every backend request fail for a period. */
export const errorsBetween = (from: Millis, to: Millis): readonly PlannedAct[] => [
  { at: from, set: { errorShare: 1 } },
  { at: to, set: { errorShare: 0 } },
]

export const countOf = <T>(values: readonly T[], wanted: T): number => values.filter((value) => value === wanted).length
