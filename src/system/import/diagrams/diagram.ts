import type { FlowchartEdge } from '../../../formats/syntax/flowchart.ts'
import type { DiagramText } from '../../../formats/syntax/mermaid-text.ts'
import { quote } from '../../format/values.ts'

export interface DiagramNode {
  readonly id: string
  /** The lines of its text. Empty if it has none. */
  readonly label: readonly string[]
  /** What its shape or keyword declares. Without one, its name decides. */
  readonly role: 'person' | 'service' | 'database' | 'queue' | undefined
  /** The ids of the subgraphs, boundaries or groups around it. */
  readonly subgraphs: readonly string[]
}

export type DiagramEdge = FlowchartEdge

/** What every kind of Mermaid diagram has in common. */
export interface Diagram {
  /** Names the kind in messages: "flowchart". */
  readonly noun: string
  /** A statement that declares a service. */
  readonly example: string
  readonly title: string | undefined
  readonly nodes: readonly DiagramNode[]
  readonly edges: readonly DiagramEdge[]
  /**
   * Whether the diagram traces a single request. A gateway then calls all of its backends instead of routing to one.
   */
  readonly isOneRequest?: true
  readonly notices: readonly string[]
}

export interface Statement {
  readonly text: string
  readonly line: number
}

export class DiagramError extends Error {
  constructor(line: number, problem: string) {
    super(`Line ${line}: ${problem}`)
  }
}

export const unexpected = ({ line, text }: Statement, expected: string): DiagramError =>
  new DiagramError(line, `Expected ${expected} at ${quote(text)}.`)

export const textOf = ({ id, label }: DiagramNode): string => label.join(' ') || id

/** The words of a node's id and heading, in lower case. */
export const wordsOf = ({ id, label }: DiagramNode): string =>
  `${id} ${label[0] ?? ''}`
    .replace(/(?<=[a-z])(?=[A-Z])|[^\p{L}]+/gu, ' ')
    .trim()
    .toLowerCase()

const UNDRAWN = /%%\{[^%]*\}%%|^[ \t]*(?:%%.*|accDescr ?\{[^}]*\}|acc(?:Title|Descr) ?:.*)/gm
const TITLE = /^title(?::\s*|\s+)(?![-<\s])/

/** Splits a diagram into its title and its other lines, without comments and accessibility text. */
export function readStatements({ body, firstLine, title }: DiagramText) {
  const lines: readonly Statement[] = body
    .replace(UNDRAWN, (removed) => removed.replace(/.+/g, ''))
    .split('\n')
    .map((text, index) => ({ text: text.replace(/%%[^"]*$/, '').trim(), line: firstLine + index }))
    .filter(({ text }) => text !== '' && text !== ';')
  return {
    title: lines.find(({ text }) => TITLE.test(text))?.text.replace(TITLE, '') ?? title,
    statements: lines.filter(({ text }) => !TITLE.test(text)),
  }
}

/** Throws for an edge whose end is not among the declared `ids`. */
export function checkEnds(edges: readonly DiagramEdge[], ids: readonly string[]): void {
  const declared = new Set(ids)
  for (const { from, line, to } of edges)
    for (const id of [from, to])
      if (!declared.has(id))
        throw new DiagramError(line, `${quote(id)} is not declared. Declare it or correct its name.`)
}
