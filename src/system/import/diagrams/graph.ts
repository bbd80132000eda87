import type { ImportFailure } from '../../../contract/tools.ts'
import { noticeIf } from '../../../formats/config/config.ts'
import { MAX_EDGES, MAX_LABEL_LENGTH, MAX_SERVICES } from '../../format/limits.ts'
import { quote } from '../../format/values.ts'
import type { ImportedCall, ImportedGraph, ImportedService } from '../graph.ts'
import { roleOf } from '../roles.ts'
import { createNamer } from '../topology.ts'
import { findClients, findSources, orientEdges } from './clients.ts'
import { type Diagram, type DiagramEdge, type DiagramNode, textOf } from './diagram.ts'
import { findMessaging, toQueues } from './queues.ts'
import { findRoutes } from './routes.ts'

/** Ids such as `A`, `LB` and `node3` say less than their label. */
const SHORT_ID = /^(?:[A-Z]{0,3}|[a-z]|id|node)\d*$/
/** Room for the largest system and its clients. */
const MAX_NODES = 2 * MAX_SERVICES
/** Room for the largest system, with a response to each call and the edges of its clients. */
const MAX_CONNECTIONS = 3 * MAX_EDGES

/** Replaces a subgraph at the end of an edge with its first nodes, and at the start of an edge with its last nodes. */
function expandSubgraphs({ edges, nodes }: Diagram, notices: string[]): readonly DiagramEdge[] {
  const resolve = (edge: DiagramEdge, end: 'from' | 'to'): readonly string[] => {
    const members = nodes.filter(({ subgraphs }) => subgraphs.includes(edge[end]))
    const ids = new Set(members.map(({ id }) => id))
    if (ids.size === 0 || ids.has(edge[end])) return [edge[end]]
    const inner = new Set(edges.filter(({ from, to }) => ids.has(from) && ids.has(to)).map((other) => other[end]))
    const outer = members.filter(({ id }) => !inner.has(id))
    const chosen = outer.length > 0 ? outer : members.slice(0, 1)
    const names = chosen.map((node) => quote(textOf(node))).join(', ')
    notices.push(`Line ${edge.line}: The edge ${end} the subgraph ${quote(edge[end])} was connected to ${names}.`)
    return chosen.map(({ id }) => id)
  }
  const expanded = new Map<string, DiagramEdge>()
  for (const edge of edges) {
    const targets = resolve(edge, 'to')
    for (const from of resolve(edge, 'from'))
      for (const to of targets) {
        if (!expanded.has(`${from}\n${to}`)) expanded.set(`${from}\n${to}`, { ...edge, from, to })
        else notices.push(`Line ${edge.line}: A repeated edge was left out. A service calls another once per request.`)
      }
  }
  return [...expanded.values()]
}

/** Lists the edges that were not read as plain calls, with their lines. */
function describeEdges(
  edges: readonly DiagramEdge[],
  clients: ReadonlySet<string>,
  calls: readonly DiagramEdge[],
  name: (id: string) => string,
): readonly string[] {
  const readings: readonly (readonly [string, (edge: DiagramEdge) => boolean])[] = [
    ['Edges to clients are responses, not calls', ({ from, to }) => clients.has(to) && !clients.has(from)],
    ['Two-way edges were read in one direction', ({ arrowheads, to }) => arrowheads === 2 && !clients.has(to)],
    ['Edges without an arrowhead were given a direction', ({ arrowheads, to }) => arrowheads === 0 && !clients.has(to)],
    [
      'Dotted edges are optional calls, for which the caller still waits',
      (edge) => edge.isDotted && calls.includes(edge),
    ],
  ]
  return readings.flatMap(([reading, applies]) => {
    const listed = edges.filter(applies).map(({ from, line, to }) => `${name(from)} → ${name(to)} (line ${line})`)
    return noticeIf(listed[0], `${reading}: ${listed.join(', ')}.`)
  })
}

function toService(node: DiagramNode, nameOf: (text: string) => string): ImportedService {
  const [heading = ''] = node.label
  const name = nameOf(SHORT_ID.test(node.id) && /[\p{L}\p{N}]/u.test(heading) ? heading.toLowerCase() : node.id)
  const label = textOf(node)
  return {
    name,
    ...(label !== name && { label: label.slice(0, MAX_LABEL_LENGTH).replace(/\p{Cs}$/u, '') }),
    // Short ids such as `A` are not aliases, because they would match unrelated nodes when diagrams are merged.
    aliases: [heading, ...(SHORT_ID.test(node.id) ? [] : [node.id])],
    settings: {},
    placeholders: ['replicas', 'workers', 'queue', 'serviceTime'],
  }
}

const isStore = (node: DiagramNode): boolean =>
  node.role === 'database' || roleOf(textOf(node).replaceAll(' ', '-'), undefined) === 'store'

const toCall = (edge: DiagramEdge, name: (id: string) => string, isRouted: boolean): ImportedCall => ({
  from: name(edge.from),
  to: name(edge.to),
  origin: `Line ${edge.line}`,
  settings: edge.isDotted ? { optional: true } : {},
  comment: edge.label.slice(0, MAX_LABEL_LENGTH),
  ...(isRouted && { weight: 'guessed' }),
})

function interpret(
  diagram: Diagram,
  edges: readonly DiagramEdge[],
  notices: readonly string[],
): ImportedGraph | ImportFailure {
  const { nodes, noun } = diagram
  const clients = findClients(nodes, edges)
  const inner = nodes.filter(({ id }) => !clients.has(id))
  const messaging = findMessaging(inner, edges)
  const nameOf = createNamer()
  const named = new Map(inner.map((node) => [node.id, toService(node, nameOf)]))
  const services = new Map([...named].filter(([id]) => !messaging.brokers.has(id)))
  if (services.size === 0) return { failed: `The ${noun} has no services. Add one, such as “${diagram.example}”.` }
  const texts = new Map(nodes.map((node) => [node.id, quote(textOf(node))]))
  const name = (id: string): string => named.get(id)?.name ?? texts.get(id) ?? id
  // Notices use the text that the graph shows for a service.
  const title = (id: string): string => named.get(id)?.label ?? name(id)
  const list = (ids: Iterable<string>): string => [...ids].map(title).join(', ')
  const calls = edges.filter(({ from, to }) => services.has(from) && services.has(to))
  const routed = diagram.isOneRequest ? [] : findRoutes(inner, calls)
  const routers = new Set(routed.map(({ from }) => from))
  const queues = toQueues(messaging, named, nameOf)
  const entries = edges.filter(({ from, to }) => clients.has(from) && services.has(to)).map(({ to }) => to)
  // Add uncalled services as entry points only if there is other load. Otherwise `import/write/` adds them itself.
  const hasLoad = entries.length > 0 || queues.queues.some(({ publishers }) => publishers.length === 0)
  const sources = hasLoad
    ? findSources(inner, edges).filter((id) => services.has(id) && !messaging.consumers.has(id))
    : []
  const shortened = inner.filter((node) => textOf(node).length > MAX_LABEL_LENGTH)
  const ignored = diagram.edges.flatMap(({ from, label, line, to }) =>
    noticeIf(label, `Line ${line}: The label ${quote(label)} of ${title(from)} → ${title(to)} was ignored.`),
  )
  return {
    title: diagram.title?.slice(0, MAX_LABEL_LENGTH) ?? `Imported ${noun}`,
    isTitleDeclared: diagram.title !== undefined,
    services: [...services.values()],
    calls: calls.map((edge) => toCall(edge, name, routed.includes(edge))),
    queues: queues.queues,
    entryPoints: [...entries, ...sources].map(name),
    internal: inner
      .filter((node) => isStore(node) && !edges.some(({ from }) => from === node.id))
      .map(({ id }) => name(id)),
    missing: [],
    notices: [
      ...noticeIf(list(clients), `Read as traffic, not as services: ${list(clients)}.`),
      ...noticeIf(list(sources), `Nothing calls these services, so they get traffic of their own: ${list(sources)}.`),
      ...noticeIf(list(routers), `These send each request to one backend, in guessed equal shares: ${list(routers)}.`),
      ...queues.notices,
      ...notices,
      ...describeEdges(edges, clients, calls, title),
      ...shortened.map(({ id }) => `The label ${texts.get(id)} was shortened to ${MAX_LABEL_LENGTH} characters.`),
      ...noticeIf(ignored[0], 'Edge labels were ignored. Set timeouts, retries and rates after the import.'),
      ...diagram.notices,
    ],
    ignored,
  }
}

/** Interprets a diagram: nodes are services or queues, edges are calls or messages, and users are traffic. */
export function toGraph(diagram: Diagram): ImportedGraph | ImportFailure {
  const { nodes, noun } = diagram
  if (nodes.length > MAX_NODES)
    return { failed: `The ${noun} has ${nodes.length} nodes, and a system has at most ${MAX_SERVICES} services.` }
  const notices: string[] = []
  const edges = orientEdges(nodes, expandSubgraphs(diagram, notices))
  if (edges.length > MAX_CONNECTIONS)
    return { failed: `The ${noun} has ${edges.length} connections, and a system has at most ${MAX_EDGES} calls.` }
  return interpret(diagram, edges, notices)
}
