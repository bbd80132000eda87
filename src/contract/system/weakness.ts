import type { Remedy } from './remedies.ts'

/** A fault that lost work in a search. */
export interface Finding {
  /** The key of its act. */
  readonly fault: string
  readonly hasRecovered: boolean
  /** The `amplifier` of each side effect that its run showed. */
  readonly amplifiers: readonly string[]
  /** For a spike or burst, the service that broke first. */
  readonly bottleneck?: string | undefined
}

/** A property of some services or calls that one kind of remedy addresses. */
export interface Weakness<Found extends Finding> {
  readonly kind: string
  /** A statement: "6 services have one replica". */
  readonly title: string
  /** What usually helps, as sentences. It has not been simulated. */
  readonly advice: string
  /** The titles of the services or calls, and the faults that exposed them, worst first. */
  readonly parts: readonly string[]
  readonly findings: readonly Found[]
  /** Whether the weakness itself is a guess. Otherwise, `assumptions` decide only how much harm it does. */
  readonly isAssumed: boolean
  /** The guesses behind it, as clauses, most decisive first. */
  readonly assumptions: readonly string[]
  /** Whether nearly every system has it, or even no setting can help. */
  readonly prevalence: 'specific' | 'common' | 'inherent'
  /** The usual change for the worst finding, if it needs no search. */
  readonly remedy?: Remedy | undefined
  /** The settings that a search should try first, such as `timeout`. */
  readonly settings?: readonly string[] | undefined
}

/** A system's structure, for a reader. */
export interface Outline {
  readonly title: string
  /** The clients, if there are any, then the services and the queues. */
  readonly nodes: readonly {
    readonly title: string
    readonly kind: 'clients' | 'service' | 'database' | 'cache' | 'queue'
    /** Absent if guessed or autoscaled. */
    readonly replicas?: number
  }[]
  /** Between indices of `nodes`. */
  readonly links: readonly { readonly from: number; readonly to: number; readonly isAssumed: boolean }[]
  /** The titles of the services that no work reaches. */
  readonly unreached: readonly string[]
  /** Whether the workers and the service time of every service are guesses. */
  readonly isCapacityGuessed: boolean
  /** Each kind of guess, as a phrase: "service time (10ms)". */
  readonly guesses: readonly string[]
}

/** What a search needs to know about one system, with its current settings, to explain its results. */
export interface WeaknessRules {
  readonly outline: Outline
  /** Everything that the diagnosis can name as a cause, with the service that does its work. */
  readonly parts: readonly { readonly key: string; readonly title: string; readonly service: string }[]
  /** Groups findings by remedy. They must be ranked, worst first. */
  readonly group: <Found extends Finding>(findings: readonly Found[]) => readonly Weakness<Found>[]
  /** Lists the guesses behind a finding, as clauses. */
  readonly listAssumptions: (finding: Pick<Finding, 'fault' | 'bottleneck'>) => readonly string[]
}
