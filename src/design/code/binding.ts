import type { Millis } from '../../base/units.ts'
import type { CodeConfig, CodeObject } from '../../contract/design/code-slot.ts'

/** Numbers that identify an event's subject, such as a call or a client. Diagrams ignore them. */
export type EventDetail = Readonly<Record<string, number>>

/** One event of a design slot, as a binding sees it. */
export interface CodeEvent<World, Values> {
  readonly world: World
  readonly params: Values
  readonly now: Millis
  /** Index of the user, replica or peer that the event concerns. */
  readonly member: number
  /** What the lab passed to `decide` or `notify`. */
  readonly detail: EventDetail
  /** The member's instance of the user's class. If a call fails, the run ends after this event. */
  readonly object: CodeObject
  /** The binding's own state, such as the permit of each call in flight. All members share it, and it is rewound. */
  readonly memory: Record<string, number>
  /** The key of the member's current state in the diagram. */
  readonly state: string
  /** Sets the decision: a key of the slot's `answers`, with its argument if it takes one. */
  decide(answer: string, amount?: number): void
  /** Moves the diagram to a state or node along the fewest arrows. A flowchart starts each event at its first node. */
  enter(state: string): void
  /** Requests a call of `wake` at a later time. */
  wakeAt(time: Millis): void
}

/** The diagram that shows what the code reports. It decides nothing. */
export interface CodeDiagram {
  readonly isFlowchart?: boolean
  /** The first is the initial state. `answers` are the decisions made there, which set its colour and its kind. */
  readonly states: Readonly<
    Record<string, { readonly label: string; readonly answers: readonly string[]; readonly isQuestion?: boolean }>
  >
  readonly arrows: readonly (readonly [from: string, to: string, label: string])[]
}

/** Connects a slot's events to the methods of a user's class. It is the `code` of the slot's `DesignAdapter`. */
export interface CodeBinding<World, Values> {
  readonly className: string
  /** The constructor's argument. When a setting changes it, each instance follows it or is constructed again. */
  config(params: Values, world: World): CodeConfig
  /** True if one instance serves all members, as a limiter serves all keys. By default each member has its own. */
  readonly isShared?: boolean
  readonly diagram: CodeDiagram
  /** The class's own words for the slot's `answers`, where they differ. */
  readonly answerNames?: Readonly<Record<string, string>>
  /** Handlers by event name. The first event's handler must call `decide`. Events without one are not forwarded. */
  readonly on: Readonly<Record<string, (event: CodeEvent<World, Values>) => void>>
  /** Called when a changed setting required a new instance. It may update `memory`, but not use `object` yet. */
  readonly onStateLost?: (event: Omit<CodeEvent<World, Values>, 'object'>) => void
  /** Called for each member at the start, after a setting changes and at the time given to `wakeAt`. */
  readonly wake?: (event: CodeEvent<World, Values>) => void
}
