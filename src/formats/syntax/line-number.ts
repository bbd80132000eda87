/** Returns the line of an offset, counting from 1. */
export function lineAt(text: string, offset: number): number {
  let line = 1
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line += 1
  return line
}

const lineBreaks = new WeakMap<object, readonly number[]>()

/** Returns the line of an offset, as `lineAt` does, for a file in which many are looked up. */
export function findLine(file: { readonly text: string }, offset: number): number {
  const breaks = lineBreaks.get(file) ?? Array.from(file.text.matchAll(/\n/g), ({ index }) => index)
  lineBreaks.set(file, breaks)
  let low = 0
  let high = breaks.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (breaks[middle]! < offset) low = middle + 1
    else high = middle
  }
  return low + 1
}
