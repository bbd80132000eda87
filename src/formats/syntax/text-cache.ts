/** Remembers what was computed from texts. The garbage collector may empty it between tasks, so it needs no release. */
export class TextCache<Value> {
  readonly #maxLength: number
  #held: WeakRef<{ readonly values: Map<string, Value>; length: number }> | undefined

  /** It starts again once its texts have more than `maxLength` characters together. */
  constructor(maxLength: number) {
    this.#maxLength = maxLength
  }

  get(text: string, compute: (text: string) => Value): Value {
    let held = this.#held?.deref()
    const known = held?.values.get(text)
    if (known !== undefined) return known
    if (!held || held.length > this.#maxLength) {
      held = { values: new Map(), length: 0 }
      this.#held = new WeakRef(held)
    }
    const value = compute(text)
    held.values.set(text, value)
    held.length += text.length
    return value
  }
}
