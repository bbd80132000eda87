import type { DesignArrow, FlowchartNode, FlowchartParts } from '../../../../../contract/design/design-parts.ts'
import { changeLines } from './source-lines.ts'

/** Nodes and edges without a line are new. */
type Node = Pick<FlowchartNode, 'name' | 'label' | 'kind'> & { readonly line?: number }
type Edge = Pick<DesignArrow, 'from' | 'to' | 'label'> & { readonly line?: number }

/** Quotes a label if Mermaid would otherwise read part of it as syntax. */
const quote = (label: string): string => (/[()[\]{}|";]/.test(label) ? `"${label.replaceAll('"', "'")}"` : label)

const formatNode = ({ kind, label, name }: Node): string =>
  kind === 'question' ? `${name}{${quote(label)}}` : label === name ? name : `${name}[${quote(label)}]`

/** Writes edges one per line, and declares each node at its first mention or else on its own line. */
function formatStatements(nodes: readonly Node[], edges: readonly Edge[]): readonly string[] {
  const undeclared = new Map(nodes.map((node) => [node.name, formatNode(node)]))
  const mention = (name: string): string => {
    const written = undeclared.get(name) ?? name
    undeclared.delete(name)
    return written
  }
  const lines = edges.map(({ from, label, to }) => `${mention(from)} -->${label && `|${quote(label)}|`} ${mention(to)}`)
  return [...lines, ...undeclared.values()]
}

/** Rewrites only the lines whose nodes or edges differ from `before`. */
function rewrite(text: string, before: FlowchartParts, nodes: readonly Node[], edges: readonly Edge[]): string {
  const old = new Set<Node | Edge>([...before.nodes, ...before.arrows])
  const next = new Set<Node | Edge>([...nodes, ...edges])
  const changed = [...old, ...next].filter((item) => old.has(item) !== next.has(item)).flatMap(({ line }) => line ?? [])
  const statementsAt = (line: number | undefined): readonly string[] =>
    formatStatements(
      nodes.filter((node) => node.line === line),
      edges.filter((edge) => edge.line === line),
    )
  return changeLines(text, new Map(changed.map((line) => [line, statementsAt(line)])), statementsAt(undefined))
}

/** Returns the other edge that leaves the same node on the same branch. A flow can follow only one of the two. */
export const findRival = ({ arrows }: FlowchartParts, old: DesignArrow | undefined, { from, label }: Edge) =>
  arrows.find((edge) => edge !== old && edge.from === from && edge.label.toLowerCase() === label.toLowerCase())

/**
 * Adds an edge, or replaces `old` with it. Without `next`, removes `old`. An edge takes the place of its rival, except
 * that two edges of one question swap their branches.
 */
export function setEdge(
  text: string,
  parts: FlowchartParts,
  old: DesignArrow | undefined,
  next: Edge | undefined,
): string {
  const rival = next && findRival(parts, old, next)
  const swaps = rival !== undefined && rival.from === old?.from
  const replaced = swaps ? old : (rival ?? old)
  const edges = parts.arrows.flatMap((edge): readonly Edge[] => {
    if (edge === replaced) return next ? [{ ...next, line: edge.line }] : []
    if (edge === rival) return [{ ...edge, label: old!.label }]
    return edge === old ? [] : [edge]
  })
  return rewrite(text, parts, parts.nodes, next && !replaced ? [...edges, next] : edges)
}

/** Returns a name that no node has yet. */
export function nameNewNode({ nodes }: FlowchartParts, kind: Node['kind']): string {
  const stem = kind === 'question' ? 'Question' : 'Step'
  let number = 1
  while (nodes.some((node) => node.name === `${stem}${number}`)) number += 1
  return `${stem}${number}`
}

/** Adds a node. On an edge, it goes between that edge's ends, and a question continues on Yes. */
export function addNode(
  text: string,
  parts: FlowchartParts,
  { kind, label }: Pick<Node, 'kind' | 'label'>,
  on: DesignArrow | undefined,
): string {
  const name = nameNewNode(parts, kind)
  const edges = parts.arrows.flatMap((edge): readonly Edge[] =>
    edge === on
      ? [
          { ...edge, to: name },
          { ...edge, from: name, label: kind === 'question' ? 'Yes' : '' },
        ]
      : [edge],
  )
  return rewrite(text, parts, [...parts.nodes, { name, kind, label, ...(on && { line: on.line }) }], edges)
}

export const relabelNode = (text: string, parts: FlowchartParts, old: FlowchartNode, label: string): string =>
  rewrite(
    text,
    parts,
    parts.nodes.map((node) => (node === old ? { ...node, label } : node)),
    parts.arrows,
  )

/** Removes a node. The edges into it continue to its first successor, if it has one. */
export function removeNode(text: string, parts: FlowchartParts, { name }: FlowchartNode): string {
  const successor = parts.arrows.find(({ from, to }) => from === name && to !== name)?.to
  const edges = parts.arrows.flatMap((edge) => {
    if (edge.from === name) return []
    if (edge.to !== name) return edge
    return successor === undefined ? [] : { ...edge, to: successor }
  })
  return rewrite(
    text,
    parts,
    parts.nodes.filter((node) => node.name !== name),
    edges,
  )
}
