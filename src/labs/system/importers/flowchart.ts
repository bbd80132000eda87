import type { ImportFailure } from '../../../contract/lesson.ts'
import { noticeIf } from '../../../formats/config/config.ts'
import {
  type Flowchart,
  type FlowchartEdge,
  type FlowchartNode,
  parseFlowchart,
} from '../../../formats/syntax/flowchart.ts'
import { MAX_EDGES, MAX_LABEL_LENGTH, MAX_SERVICES } from '../spec/limits.ts'
import { quote } from '../spec/values.ts'
import { hasManifests } from './detect.ts'
import type { ImportedGraph, ImportedService } from './graph.ts'
import { createNamer, findReachable } from './topology.ts'

const CLIENT = /\b(?:(?:user|client|customer|visitor|caller|browser|actor|admin)s?|internet|mobile|traffic)\b/
const SERVER = /\b(?:service|svc|api|db|database|server|backend|store|cache|queue|gateway|manager|table|data)s?\b/
/** Ids such as `A`, `LB` and `node3` say less than their label. */
const SHORT_ID = /^(?:[A-Z]{0,3}|[a-z]|id|node)\d*$/
/** Room for the largest system and its clients. */
const MAX_NODES = 2 * MAX_SERVICES
/** Room for the largest system, with a response to each call and the edges of its clients. */
const MAX_CONNECTIONS = 3 * MAX_EDGES

const textOf = ({ id, label }: FlowchartNode): string => label.join(' ') || id

function isNamedLikeClient({ id, isCylinder, label }: FlowchartNode): boolean {
  const words = `${id} ${label[0] ?? ''}`.replace(/(?<=[a-z])(?=[A-Z])|[_\d]/g, ' ').toLowerCase()
  return !isCylinder && CLIENT.test(words) && !SERVER.test(words)
}

/** Finds the nodes that stand for users. One that a service calls, other than in response, is a service itself. */
function findClients(nodes: readonly FlowchartNode[], edges: readonly FlowchartEdge[]): ReadonlySet<string> {
  const named = nodes.filter(isNamedLikeClient).map(({ id }) => id)
  const clients = new Set(named)
  for (let size = Infinity; clients.size < size; ) {
    size = clients.size
    for (const id of clients) {
      const first = edges.findIndex(({ from }) => from === id)
      const downstream = findReachable(edges, [id])
      const isCalled = edges.some(
        ({ from, to }, index) => to === id && !clients.has(from) && (index < first || !downstream.includes(from)),
      )
      if (first < 0 || isCalled) clients.delete(id)
    }
  }
  return clients
}

/** Replaces a subgraph at the end of an edge with its first nodes, and at the start of an edge with its last nodes. */
function expandSubgraphs({ edges, nodes }: Flowchart, notices: string[]): readonly FlowchartEdge[] {
  const resolve = (edge: FlowchartEdge, end: 'from' | 'to'): readonly string[] => {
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
  const expanded = new Map<string, FlowchartEdge>()
  for (const edge of edges) {
    const targets = resolve(edge, 'to')
    for (const from of resolve(edge, 'from'))
      for (const to of targets) {
        if (!expanded.has(`${from} ${to}`)) expanded.set(`${from} ${to}`, { ...edge, from, to })
        else notices.push(`Line ${edge.line}: A repeated edge was left out. A service calls another once per request.`)
      }
  }
  return [...expanded.values()]
}

/** An edge without a direction starts at its client, if it has one. */
function orientEdges(nodes: readonly FlowchartNode[], edges: readonly FlowchartEdge[]): readonly FlowchartEdge[] {
  const isLeaf = (id: string): boolean => edges.filter(({ from, to }) => from === id || to === id).length === 1
  const clients = new Set(nodes.filter(isNamedLikeClient).map(({ id }) => id))
  return edges.map((edge) => {
    const { arrowheads, from, to } = edge
    // `gateway <--> users` may also be a call to a service, so that plural keeps its direction.
    const isReversed = arrowheads !== 1 && clients.has(to) && !clients.has(from) && !/^users$/i.test(to) && isLeaf(to)
    return isReversed ? { ...edge, from: to, to: from } : edge
  })
}

/** Lists the edges that were not read as plain calls, with their lines. */
function describeEdges(
  edges: readonly FlowchartEdge[],
  clients: ReadonlySet<string>,
  name: (id: string) => string,
): readonly string[] {
  const readings: readonly (readonly [string, (edge: FlowchartEdge) => boolean])[] = [
    ['Edges to clients are responses, not calls', ({ from, to }) => clients.has(to) && !clients.has(from)],
    ['Two-way edges were read in one direction', ({ arrowheads, to }) => arrowheads === 2 && !clients.has(to)],
    ['Edges without an arrowhead were given a direction', ({ arrowheads, to }) => arrowheads === 0 && !clients.has(to)],
    [
      'Dotted edges are optional calls, for which the caller still waits',
      ({ from, isDotted, to }) => isDotted && !clients.has(from) && !clients.has(to),
    ],
  ]
  return readings.flatMap(([reading, applies]) => {
    const listed = edges.filter(applies).map(({ from, line, to }) => `${name(from)} → ${name(to)} (line ${line})`)
    return noticeIf(listed[0], `${reading}: ${listed.join(', ')}.`)
  })
}

function toService(node: FlowchartNode, nameOf: (text: string) => string): ImportedService {
  const [heading = ''] = node.label
  const name = nameOf(SHORT_ID.test(node.id) && /[\p{L}\p{N}]/u.test(heading) ? heading.toLowerCase() : node.id)
  const label = textOf(node)
  return {
    name,
    ...(label !== name && { label: label.slice(0, MAX_LABEL_LENGTH).replace(/\p{Cs}$/u, '') }),
    // Two unrelated charts both have a node A.
    aliases: [heading, ...(SHORT_ID.test(node.id) ? [] : [node.id])],
    settings: {},
    placeholders: ['replicas', 'workers', 'queue', 'serviceTime'],
  }
}

/** Reads a Mermaid flowchart: nodes are services, edges are calls, and users are traffic. */
export function readFlowchart(text: string): ImportedGraph | ImportFailure {
  const chart = parseFlowchart(text)
  if ('failed' in chart) return chart
  if (chart.nodes.length > MAX_NODES)
    return {
      failed: `The flowchart has ${chart.nodes.length} nodes, and a system has at most ${MAX_SERVICES} services.`,
    }
  const notices: string[] = []
  const edges = orientEdges(chart.nodes, expandSubgraphs(chart, notices))
  if (edges.length > MAX_CONNECTIONS)
    return { failed: `The flowchart has ${edges.length} connections, and a system has at most ${MAX_EDGES} calls.` }
  const clients = findClients(chart.nodes, edges)
  const nameOf = createNamer()
  const services = new Map(
    chart.nodes.filter(({ id }) => !clients.has(id)).map((node) => [node.id, toService(node, nameOf)]),
  )
  if (services.size === 0) return { failed: 'The flowchart has no services. Add an edge such as “users --> web”.' }
  const texts = new Map(chart.nodes.map((node) => [node.id, quote(textOf(node))]))
  const name = (id: string): string => services.get(id)?.name ?? texts.get(id) ?? id
  // Notices use the text that the graph shows for a service.
  const title = (id: string): string => services.get(id)?.label ?? name(id)
  const clientNames = [...clients].map(title).join(', ')
  const shortened = chart.nodes.filter((node) => services.has(node.id) && textOf(node).length > MAX_LABEL_LENGTH)
  return {
    title: chart.title?.slice(0, MAX_LABEL_LENGTH) ?? 'Imported flowchart',
    services: [...services.values()],
    calls: edges
      .filter(({ from, to }) => services.has(from) && services.has(to))
      .map(({ from, isDotted, label, line, to }) => ({
        from: name(from),
        to: name(to),
        origin: `Line ${line}`,
        settings: isDotted ? { optional: true } : {},
        comment: label.slice(0, MAX_LABEL_LENGTH),
      })),
    entryPoints: edges.filter(({ from, to }) => clients.has(from) && services.has(to)).map(({ to }) => name(to)),
    missing: [],
    notices: [
      ...noticeIf(clientNames, `Read as traffic, not as services: ${clientNames}.`),
      ...notices,
      ...describeEdges(edges, clients, title),
      ...shortened.map(({ id }) => `The label ${texts.get(id)} was shortened to ${MAX_LABEL_LENGTH} characters.`),
      ...noticeIf(
        chart.edges.some(({ label }) => label !== ''),
        'Edge labels were ignored. Set timeouts, retries and rates after the import.',
      ),
      ...noticeIf(chart.nextChartLine, `Line ${chart.nextChartLine}: Only the first flowchart was imported.`),
      ...noticeIf(hasManifests(text), 'The manifests in this text were not imported. Merge them in a second import.'),
    ],
    ignored: chart.edges.flatMap(({ from, label, line, to }) =>
      noticeIf(label, `Line ${line}: The label ${quote(label)} of ${title(from)} → ${title(to)} was ignored.`),
    ),
  }
}
