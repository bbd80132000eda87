/** Memoizes a function for the last 32 source texts, because a run looks up its design on every event. */
export function memoizeByText<T>(make: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>()
  return (text) => {
    const found = cache.get(text)
    if (found !== undefined) return found
    if (cache.size >= 32) cache.delete(cache.keys().next().value!)
    const result = make(text)
    cache.set(text, result)
    return result
  }
}
