import type { Millis } from '../base/units.ts'
import { type Caption, type CaptionData, type CaptionKind, hasKind } from './caption.ts'
import type { Params, ParamValue, Values } from './param.ts'
import type { OccurrenceOf, PartOccurrence, RunState } from './run-state.ts'

/** Something that a replay can remove: every use of an act, or a setting, which is then held at a harmless value. */
export type ActOrSetting<P extends Params = Params> =
  { readonly act: string } | { readonly setting: keyof P & string; readonly harmless: ParamValue }

/**
 * A possible cause of an event, as a sentence. Why shows it only if a replay without the acts and settings in `blames`
 * loses most of the effect.
 */
export interface Cause<P extends Params = Params> {
  /**
   * The acts and settings to remove in the test. Leave it empty only for a reason that the model recorded and that
   * nothing can remove, which Why then shows untested.
   */
  readonly blames: readonly ActOrSetting<P>[]
  readonly text: string
}

/** A lab's contribution to a Why answer. Each text is one short sentence that can be read without the others. */
export interface Reasoning<P extends Params = Params> {
  /** The possible causes, the likeliest first. Why shows the first that a replay confirms. */
  readonly causes?: readonly (Cause<P> | undefined)[] | undefined
  /**
   * The mechanism's rule that fired, with its values, and without naming a fault. Defaults to the `reason` that the
   * diagram's arrow declares.
   */
  readonly rule?: string | undefined
  /** Describes the state at the time of the question, if it has changed since the event. */
  readonly present?: string | undefined
  /**
   * Says why callers are harmed, if `rule` only describes the mechanism's response. After the recovery, the Why panel
   * quotes it following "During the incident:".
   */
  readonly harmReason?: string | undefined
  /** The key of the figure that the caption reports. If it is set, replays test the causes against it first. */
  readonly figure?: string
}

/**
 * What a lab can read when Why asks it to explain a caption, a step or an arrow. The inherited run state is from just
 * after the explained event, if there is one.
 */
export interface WhyContext<P extends Params, World, Event> extends RunState<P, World> {
  /** The run at the time of the question. Use it to explain a status that still lasts. */
  readonly present: RunState<P, World>
  /** The caption that the user asked about. Undefined for a question about a step or an arrow. */
  readonly caption: Caption | undefined
  /** The explained arrow, with its time and values. Undefined only for a caption without an event. */
  readonly occurrence: PartOccurrence<never> | undefined
  /** Returns the settings that applied to an earlier occurrence. */
  readonly paramsAt: (earlier: Pick<PartOccurrence, 'event'>) => Values<P>
  /**
   * Searches the recent events, up to and including the explained one, for the latest occurrence of these diagram parts
   * that passes the test `accepts`.
   */
  readonly findEarlier: <const Parts extends readonly number[]>(
    parts: Parts,
    accepts?: (occurrence: OccurrenceOf<Parts[number]>) => boolean,
  ) => OccurrenceOf<Parts[number]> | undefined
  /** Searches the model's recent events for the latest that passes `accepts`. Use it for a cause that has no arrow. */
  readonly findEvent: (
    accepts: (event: Event) => boolean,
  ) => { readonly time: Millis; readonly event: Event } | undefined
}

/** The inputs to a decision, shown as a row of badges in the Why panel. */
export interface DecisionEvidence {
  readonly title: string
  readonly items: readonly {
    readonly label: string
    readonly tone: 'fine' | 'failed' | 'caution' | 'idle'
    readonly event: number
  }[]
}

/** Labels and values that summarise the run since an event, for the Why panel. */
export type FollowUpStats = readonly (readonly [label: string, value: string])[]

/** What Why says about one kind of caption, or about the occurrences of some parts. */
export interface Explanation<P extends Params, World, Event, Taken = PartOccurrence> {
  readonly kind?: string
  readonly parts?: readonly number[]
  reasoning?(context: WhyContext<P, World, Event>): Reasoning<P> | undefined
  /** Returns the inputs to the decision, for the Why panel's badges. `run` is the state just after the event. */
  evidence?(occurrence: Taken, run: RunState<P, World>): DecisionEvidence | undefined
  /** Returns statistics on what has happened since the event. `run` is the state at the time of the question. */
  followUpStats?(occurrence: Taken, run: RunState<P, World>): FollowUpStats
}

/** All that a lab says about an event, beyond the values, guard and reason that its part declares. */
interface EventDeclaration<P extends Params, World, Event, Taken extends PartOccurrence<never>>
  extends Pick<Explanation<P, World, Event, Taken>, 'evidence' | 'followUpStats'> {
  readonly reasoning?: (occurrence: Taken, context: WhyContext<P, World, Event>) => Reasoning<P> | undefined
}

/** The builders of a lab's `explanations`, typed with its parameters, world and events. */
export interface Explainers<P extends Params, World, Event> {
  /** Declares how Why explains the occurrences of these diagram parts. */
  readonly defineEvent: <const Parts extends readonly number[]>(
    parts: Parts,
    declaration: EventDeclaration<P, World, Event, OccurrenceOf<Parts[number]>>,
  ) => Explanation<P, World, Event>
  /** Declares how Why explains one kind of caption. If that returns undefined, the caption's event is explained. */
  readonly explainCaption: <Given extends CaptionData>(
    kind: CaptionKind<Given>,
    reasoning: (data: Given, context: WhyContext<P, World, Event>) => Reasoning<P> | undefined,
  ) => Explanation<P, World, Event>
}

export const createExplainers = <P extends Params, World, Event>(): Explainers<P, World, Event> => ({
  defineEvent: (parts, { reasoning, ...details }) => ({
    ...(details as Explanation<P, World, Event>),
    parts,
    ...(reasoning && {
      reasoning: (context) => reasoning(context.occurrence as Parameters<typeof reasoning>[0], context),
    }),
  }),
  explainCaption: ({ kind }, reasoning) => ({
    kind,
    reasoning: (context) => reasoning(context.caption?.data as Parameters<typeof reasoning>[0], context),
  }),
})

/**
 * Lists the explanations that apply: those of the caption's kind, and then those of the part, each in declared order.
 */
export const selectExplanations = <Each extends Pick<Explanation<Params, unknown, unknown>, 'kind' | 'parts'>>(
  all: readonly Each[],
  caption: Caption | undefined,
  part: number | undefined,
): readonly Each[] => [
  ...all.filter(({ kind }) => kind !== undefined && hasKind(caption, kind)),
  ...all.filter(({ parts }) => part !== undefined && parts?.includes(part)),
]

/**
 * Strips a lab's explanations for use with a user's design. The evidence stays, but the reasoning goes, because it
 * describes the built-in mechanism.
 */
export const withoutReasoning = <P extends Params, World, Event>(
  all: readonly Explanation<P, World, Event>[] = [],
): readonly Explanation<P, World, Event>[] => all.map(({ reasoning: _, ...details }) => details)
