import { type DiagramText, toPlainLines } from '../../../formats/syntax/mermaid-text.ts'
import { MAX_EDGES } from '../../format/limits.ts'
import { findReachable } from '../topology.ts'
import {
  checkEnds,
  type Diagram,
  type DiagramEdge,
  DiagramError,
  type DiagramNode,
  readStatements,
  unexpected,
} from './diagram.ts'

const DECLARATION = /^(service|group|junction)\s+([\w-]+) ?(?:\(([^)]*)\)|"[^"]*")? ?(?:\[(.*)\])?(?:\s+in\s+[\w-]+)?$/
const EDGE = /^([\w-]+)(?:\{group\})?\s*:\s*[LRTB]\s*(<)?-(?:\[(.*)\])?-(>)?\s*[LRTB]\s*:\s*([\w-]+)(?:\{group\})?$/

/** Ranks a node to orient undirected edges, which go from lower to higher tiers: server (0), database (1), disk (2). */
const tierOf = (text: string): number =>
  /\b(?:disk|storage|bucket)\d*$/i.test(text) ? 2 : /\b(?:database|db)\d*$/i.test(text) ? 1 : 0

/**
 * Replaces junctions with direct edges between the services that they join. Arrowheads determine the direction. Without
 * them, edges point to storage nodes, or else follow the order in which they are written.
 */
function dissolveJunctions(
  edges: readonly DiagramEdge[],
  junctions: ReadonlySet<string>,
  tiers: ReadonlyMap<string, number>,
): readonly DiagramEdge[] {
  const between = edges.filter(({ from, to }) => junctions.has(from) && junctions.has(to))
  const links = [...between, ...between.map(({ from, to }) => ({ from: to, to: from }))]
  const outer = edges.filter((edge) => !between.includes(edge))
  const done = new Set<string>()
  const endOf = ({ from, to }: DiagramEdge): string => (junctions.has(from) ? to : from)
  return outer.flatMap((edge) => {
    const junction = [edge.from, edge.to].find((id) => junctions.has(id))
    if (junction === undefined) return edge
    if (done.has(junction)) return []
    const joined = findReachable(links, [junction])
    for (const id of joined) done.add(id)
    const arms = outer.filter(({ from, to }) => joined.includes(from) || joined.includes(to))
    const leaving = arms.filter(({ from }) => junctions.has(from))
    const stores = arms.some(({ arrowheads }) => arrowheads > 0) ? [] : arms.filter((arm) => tiers.get(endOf(arm)))
    const targets =
      [leaving.filter(({ arrowheads }) => arrowheads > 0), stores, leaving].find(
        ({ length }) => length > 0 && length < arms.length,
      ) ?? arms.slice(1)
    return arms
      .filter((arm) => !targets.includes(arm))
      .flatMap((arm) => targets.map((target) => ({ ...target, from: endOf(arm), to: endOf(target) })))
  })
}

/** Parses a Mermaid architecture diagram. Its groups only affect the drawing. Throws `DiagramError`. */
export function parseArchitecture(source: DiagramText): Diagram {
  const { statements, title } = readStatements(source)
  const nodes = new Map<string, DiagramNode>()
  const junctions = new Set<string>()
  const tiers = new Map<string, number>()
  const edges: DiagramEdge[] = []
  for (const statement of statements) {
    const { line, text } = statement
    const [, keyword, id = '', icon = '', heading = ''] = DECLARATION.exec(text) ?? []
    if (keyword === 'junction') junctions.add(id)
    if (keyword === 'service') {
      tiers.set(id, icon === 'server' ? 0 : tierOf(icon) || tierOf(heading) || tierOf(id))
      const role = /database|disk/.test(icon) ? 'database' : undefined
      nodes.set(id, { id, label: toPlainLines(heading), role, subgraphs: [] })
    }
    if (keyword || /^align (?:row|column) /.test(text)) continue
    const [, left, tail, label = '', head, right] = EDGE.exec(text) ?? []
    if (!left || !right) throw unexpected(statement, 'a service, a group, a junction or an edge such as api:R --> L:db')
    if (edges.length === MAX_EDGES) throw new DiagramError(line, `The diagram has more than ${MAX_EDGES} edges.`)
    edges.push({
      ...(tail && !head ? { from: right, to: left } : { from: left, to: right }),
      line,
      label: toPlainLines(label).join(' '),
      isDotted: false,
      arrowheads: tail && head ? 2 : tail || head ? 1 : 0,
    })
  }
  checkEnds(edges, [...nodes.keys(), ...junctions])
  return {
    noun: 'architecture diagram',
    example: 'service api(server)[API]',
    title,
    nodes: [...nodes.values()],
    edges: dissolveJunctions(edges, junctions, tiers).map((edge) =>
      edge.arrowheads !== 1 && tiers.get(edge.from)! > tiers.get(edge.to)!
        ? { ...edge, from: edge.to, to: edge.from }
        : edge,
    ),
    notices: [],
  }
}
