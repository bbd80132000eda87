/** What a button or slider stands for. */
export interface ControlWording {
  /** A sentence, which is told at the control's first use. */
  readonly meaning: string
  /** The `data-object` in the picture that it affects. */
  readonly object: string
}

/**
 * The phrases that describe a button press in explanations. They are also used with a user's design, so they must not
 * say how the mechanism responds.
 */
export interface PressWording extends ControlWording {
  /** What follows "you": "took the backend down". */
  readonly done: string
  /** The same without an actor, which also heads its chapter: "the backend went down". */
  readonly happened: string
}

/** The phrases that explanations use for an action. Declare all or none: without them, the action's label is used. */
export interface ActWording extends Partial<PressWording> {
  /** Replacement phrases for an act that targets one object, keyed by the argument that identifies the object. */
  readonly aimedAt?: Readonly<Record<string, (target: number) => Partial<PressWording>>>
}
