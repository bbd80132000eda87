import type { Millis } from '../../base/units.ts'
import type { PlannedAct } from '../lesson.ts'
import type { ParamValues } from '../param.ts'
import type { Curves } from './fault-response.ts'

/** A value as it is written in a specification: `20`, `'500ms'` or a mapping. */
export type WrittenValue = string | number | boolean | { readonly [key: string]: WrittenValue }

/** A standard change to a system that may help in an incident. Only a simulation can tell whether it does. */
export interface Remedy {
  /** An instruction: "Limit the queue of database to 20". */
  readonly label: string
  /** Why it may help, and where its values come from. */
  readonly reason: string
  /** The values to write, by parameter key. Null removes a mechanism. */
  readonly set: Readonly<Record<string, WrittenValue | null>>
  /** Returns the same change with its value multiplied, or undefined if that makes no sense. */
  readonly scale?: (factor: number) => Remedy | undefined
}

/** The sampled probes of a system with and without its faults. */
export interface Observations {
  readonly healthy: Curves
  readonly incident: Curves
  readonly until: Millis
}

/** A resource that a change needs more of. */
export interface Growth {
  /** Its name within a sentence: "workers of api". */
  readonly resource: string
  readonly factor: number
  /** Its price relative to a replica, from 0 to 1. */
  readonly weight: number
}

/** A valid specification after a change. */
export interface Edit {
  readonly spec: string
  readonly growth: readonly Growth[]
  /** How far it moves a number, in doublings or halvings. */
  readonly distance: number
  /** Whether it declares a setting that the system did not have. */
  readonly addsMechanism: boolean
  /** Whether it ends a warning by changing a setting that the warning names. */
  readonly followsWarning: boolean
  /** How it conflicts with other settings, as sentences. */
  readonly risks: readonly string[]
}

/** A fault that takes a service or call away completely. */
export interface Outage {
  readonly from: Millis
  readonly to: Millis
  /** Completes "while …": "db is down". */
  readonly condition: string
}

/** What a search for fixes needs to know about one specification. */
export interface Inspection {
  readonly acts: readonly PlannedAct[]
  readonly outages: readonly Outage[]
  /** The keys of the traffic sources that send at a given rate. */
  readonly openSources: readonly string[]
  /** The probes that count replicas, the outdated ones among them, restarts and retries. */
  readonly replicas: readonly string[]
  readonly outdated: readonly string[]
  readonly restarts: readonly string[]
  readonly retries: readonly string[]
  /** The probes that `propose` reads. */
  readonly evidence: readonly string[]
  /** Lists remedies along the path to the cause, most promising first. None removes a fault, traffic or a required call. */
  readonly propose: (observations: Observations) => readonly Remedy[]
  /** Lists the scopes whose faults a change acts on directly. */
  readonly scopesNear: (set: Remedy['set']) => readonly string[]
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
  /** Returns undefined if the result would be invalid, be the same system, have a new warning or evade a fault. */
  readonly apply: (text: string, set: Remedy['set']) => Edit | undefined
}
