import type { GraphData } from '../../../../../system/view-data.ts'
import type { Topology } from './geometry.ts'

/** How a part relates to the one that the user points at. `both` is a caller that is also a callee. */
export type Relation = 'subject' | 'caller' | 'callee' | 'both' | 'chain'

/** The parts that stand out, by the scope of a node and the key of a call. All others are dimmed. */
export interface Emphasis {
  readonly nodes: ReadonlyMap<string, Relation>
  readonly calls: ReadonlyMap<string, Relation>
}

/** Emphasises a node with its callers and callees, or a call with its two ends. */
export function emphasizeNeighbours({ clients, services, calls }: GraphData, subject: string): Emphasis | undefined {
  const nodes = new Map<string, Relation>()
  const arrows = new Map<string, Relation>()
  const isNode = [clients, ...services].some(({ scope }) => scope === subject)
  const relate = (node: string, relation: Relation): void =>
    void nodes.set(node, (nodes.get(node) ?? relation) === relation ? relation : 'both')
  for (const { from = clients.scope, key, scope, to } of calls) {
    const isSubject = !isNode && (key === subject || scope === subject)
    if (isSubject || to === subject) relate(from, 'caller')
    if (isSubject || from === subject) relate(to, 'callee')
    if (isSubject || to === subject || from === subject)
      arrows.set(key, isSubject ? 'subject' : to === subject ? 'caller' : 'callee')
  }
  if (isNode) nodes.set(subject, 'subject')
  return nodes.size > 0 ? { nodes, calls: arrows } : undefined
}

/** Emphasises some nodes and calls, and the arrows between those nodes. */
export function emphasizeChain({ clients, calls }: GraphData, chain: readonly string[]): Emphasis | undefined {
  if (chain.length === 0) return undefined
  const arrows = calls.filter(
    ({ from = clients.scope, key, to }) => chain.includes(key) || (chain.includes(from) && chain.includes(to)),
  )
  const nodes = [...chain, ...arrows.flatMap(({ from = clients.scope, to }) => [from, to])]
  return { nodes: new Map(nodes.map((id) => [id, 'chain'])), calls: new Map(arrows.map(({ key }) => [key, 'chain'])) }
}

/** A node with this many callers is a hub, whose arrows merge into a band. */
const HUB_CALLERS = 5

/** Lists the scopes of the nodes whose incoming arrows can be folded. */
export const findHubs = ({ edges, nodes }: Topology): readonly string[] =>
  nodes.flatMap(({ id }) =>
    new Set(edges.flatMap(({ from, to }) => (to === id ? from : []))).size >= HUB_CALLERS ? id : [],
  )
