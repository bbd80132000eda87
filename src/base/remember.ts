/** Returns a function that repeats its last result while its arguments are identical. They must be immutable. */
export function rememberLast<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  let last: { readonly args: Args; readonly result: Result } | undefined
  return (...args) => {
    if (!last?.args.every((value, index) => value === args[index])) last = { args, result: compute(...args) }
    return last.result
  }
}
