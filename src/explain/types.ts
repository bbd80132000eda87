import type { Millis } from '../base/units.ts'
import type { Blame, DecisionEvidence, FollowUpStats } from '../contract/account.ts'
import type { Caption } from '../contract/caption.ts'
import type { ParamValues } from '../contract/param.ts'
import type { Step } from '../contract/step.ts'
import type { CausalChainEntry, TracedCause } from '../contract/system/tracing.ts'
import type { Tone } from '../machine/part.ts'
import type { Position } from '../sim/model.ts'

/** One line of what happened in a run. */
export interface Moment {
  /** An `event` is a logged occurrence of a part. `harm` is where a figure began to show harm. */
  readonly kind: 'action' | 'harm' | 'event' | 'violation' | 'recovery'
  readonly position: Position
  readonly tone: Tone
  /** A sentence in the past tense. */
  readonly text: string
  /** What was true at its position, if `text` also covers later repeats or harm. */
  readonly firstText?: string
  /** The name of an event's part. */
  readonly part?: string
}

/** The Why panel's explanation of a caption, a step or one occurrence of a part. */
export interface WhyExplanation {
  /** The sentence that was asked about, and when. Undefined for a part that the user selected. */
  readonly subject?:
    | { readonly time: Millis; readonly step?: Step; readonly moment?: Moment; readonly caption?: Caption }
    | undefined
  /** Undefined for a caption without an event. */
  readonly part: string | undefined
  /** At most three sentences, from the user's actions to the present. */
  readonly account?: readonly string[]
  /** The indices of the acts that it names: the press or the extreme of each episode that is necessary or sufficient. */
  readonly causalActs?: readonly number[]
  /** What the cause that it names blames. A replay without these has lost most of the effect. */
  readonly blames?: readonly Blame[]
  /** The key of the figure by which those acts and blames were weighed. */
  readonly figure?: string | undefined
  /** A further act that it names, with the figure that this act made worse. */
  readonly second?: { readonly act: number; readonly figure: string } | undefined
  /** What happened in the run, up to the furthest position played. A selected part and a system have none. */
  readonly moments?: readonly Moment[]
  /** Details of the occurrence. Absent if the transition has not fired yet. */
  readonly taken?: {
    readonly position: Position
    readonly numbers: Readonly<Record<string, number>>
    /** The guard, once with operand names and once with their values. */
    readonly rule?: { readonly names?: string; readonly numbers: string }
    readonly evidence?: DecisionEvidence
    /** Oldest first. */
    readonly chain: readonly CausalChainEntry[]
    readonly traced?: TracedCause
    readonly followUpStats: FollowUpStats
  }
}

/** One step of a walkthrough. */
export interface Beat {
  /** The `outcome` comes last, and tells the recovery or how things stand. */
  readonly role: 'action' | 'harm' | 'response' | 'outcome'
  readonly position: Position
  readonly tone: Tone
  /** Its line in the list of beats. */
  readonly title: string
  /** What is true at its position. It may contain one `**bold**` span. */
  readonly text: string
  /** The name of its arrow. */
  readonly part?: string | undefined
  /** A word of a `data-object` in the picture. */
  readonly object?: string | undefined
  /** The key of its row in the timeline, or `actions`. */
  readonly row?: string | undefined
}

/** An incident's beats in order, and a range of time that holds them. It has none if nothing happened. */
export interface Incident {
  readonly beats: readonly Beat[]
  /** When its first action, or else its trouble, began. */
  readonly start: Millis
  readonly from: Millis
  readonly to: Millis
  /** Set if the system has recovered, or the run has been played beyond `to`. */
  readonly isOver?: boolean
  readonly facts?: IncidentFacts
}

/** What an incident's account found, without words. A field is undefined if the incident has no such thing. */
export interface IncidentFacts {
  /** How far the incident was followed. */
  readonly end: Millis
  /** The key of the figure that measures the harm. */
  readonly figure: string | undefined
  /** When that figure rose fastest. */
  readonly worstAt: Millis | undefined
  /** When the harm stopped for good. */
  readonly stoppedAt: Millis | undefined
  /** Other values of the settings that decided, with which a replay loses most of the harm. */
  readonly setting: ParamValues | undefined
}
