import { classHighlighter, highlightCode, highlightTree } from '@lezer/highlight'
import { parser } from '@lezer/javascript'

export interface Token {
  readonly text: string
  /** CSS classes such as `tok-keyword`, or an empty string. */
  readonly classes: string
}

const typescript = parser.configure({ dialect: 'ts' })

/** Calls `visit` for each highlighted token of a TypeScript source, in order. */
export const forEachToken = (source: string, visit: (from: number, to: number, classes: string) => void): void =>
  highlightTree(typescript.parse(source), classHighlighter, visit)

/** Splits TypeScript source into lines of highlighted tokens. */
export function tokenizeLines(source: string): readonly (readonly Token[])[] {
  const lines: Token[][] = [[]]
  highlightCode(
    source,
    typescript.parse(source),
    classHighlighter,
    (text, classes) => lines.at(-1)!.push({ text, classes }),
    () => lines.push([]),
  )
  return lines
}
