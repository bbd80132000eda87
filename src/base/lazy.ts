/** Copies an object and adds properties that are computed when they are first read. */
export function withLazy<Base extends object, More extends object>(
  base: Base,
  more: { readonly [Key in keyof More]: () => More[Key] },
): Omit<Base, keyof More> & More {
  const result = { ...base }
  for (const [key, compute] of Object.entries<() => unknown>(more)) {
    let computed: { readonly value: unknown } | undefined
    function get(): unknown {
      computed ??= { value: compute() }
      return computed.value
    }
    Object.defineProperty(result, key, { enumerable: true, get })
  }
  return result as Base & More
}

/** Holds a value that a module provides once it has loaded on demand, for synchronous code that runs after that. */
export class LateBinding<Value> {
  readonly #name: string
  #value: Value | undefined

  /** `name` is the subject of the error for a use that comes too early. */
  constructor(name: string) {
    this.#name = name
  }

  provide(value: Value): void {
    this.#value = value
  }

  get value(): Value {
    if (this.#value === undefined) throw new Error(`${this.#name} must be loaded first.`)
    return this.#value
  }
}
