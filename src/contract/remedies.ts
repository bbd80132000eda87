import type { Millis } from '../base/units.ts'
import type { Curves } from './fault-response.ts'
import type { PlannedAct } from './lesson.ts'
import type { ParamValues } from './param.ts'

/** A value as it is written in a specification: `20`, `'500ms'` or a mapping. */
export type WrittenValue = string | number | boolean | { readonly [key: string]: WrittenValue }

/** A standard change to a system that may help in an incident. Only a simulation can tell whether it does. */
export interface Remedy {
  /** Equal for remedies that differ only in their values. */
  readonly id: string
  /** An instruction: "Limit the queue of database to 20". */
  readonly label: string
  /** Why it may help, and where its values come from. */
  readonly reason: string
  /** The values to write, by parameter key. Null removes a mechanism. */
  readonly set: Readonly<Record<string, WrittenValue | null>>
  /** Present if it adds capacity: the factor by which that grows. It is 1 for workers that need no more hardware. */
  readonly growth?: number
}

/** The sampled probes of a system with and without its faults. */
export interface Observations {
  readonly healthy: Curves
  readonly incident: Curves
  readonly until: Millis
}

/** A part of the work that is judged by itself: a traffic source or a message queue. */
export interface Workload {
  /** Its name within a sentence: "requests to checkout". */
  readonly name: string
  /** The probes whose sums count its completed and its lost work. */
  readonly succeeded: readonly string[]
  readonly failed: readonly string[]
}

/** What a search for fixes needs to know about one specification. */
export interface Inspection {
  readonly acts: readonly PlannedAct[]
  readonly workloads: readonly Workload[]
  /** The probes that count replicas, and those that count retries. */
  readonly replicas: readonly string[]
  readonly retries: readonly string[]
  /** The probes that `propose` reads. */
  readonly evidence: readonly string[]
  /** Lists remedies along the path to the cause, nearest first. None removes a fault, traffic or a required call. */
  readonly propose: (observations: Observations) => readonly Remedy[]
}

/** The rules by which a derived lab proposes fixes. Every text must be a valid specification. */
export interface RemedyRules {
  /** Writes settings and acts into a text. `notices` names what the format cannot express. */
  readonly write: (
    text: string,
    settings: ParamValues,
    isUsed: (key: string) => boolean,
    acts: readonly PlannedAct[],
  ) => { readonly spec: string; readonly notices: readonly string[] }
  readonly inspect: (text: string) => Inspection
  /** Returns undefined if the result would be invalid or the same system. */
  readonly apply: (text: string, set: Remedy['set']) => string | undefined
}
