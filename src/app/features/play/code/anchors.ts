import type { Anchor } from '../../../../contract/solution.ts'

/** Returns the zero-based numbers of the lines that an anchor covers. Throws if it is missing or ambiguous. */
export function resolveAnchor(lines: readonly string[], anchor: Anchor): readonly number[] {
  const first = typeof anchor === 'string' ? anchor : anchor[0]
  const last = typeof anchor === 'string' ? anchor : anchor[1]
  const matches = [...lines.keys()].filter((index) => lines[index]!.includes(first))
  if (matches.length !== 1) throw new Error(`“${first}” must be on exactly one line, but is on ${matches.length}`)
  const start = matches[0]!
  const length = lines.slice(start).findIndex((line) => line.includes(last)) + 1
  if (length === 0) throw new Error(`“${last}” does not follow “${first}”`)
  return Array.from({ length }, (_, offset) => start + offset)
}
