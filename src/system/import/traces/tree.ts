import { type Span, type SpanReference, UNKNOWN_SERVICE } from './span.ts'

export interface SpanNode {
  /** Its position in the forest's `nodes`, or -1 if it is not there. */
  index: number
  span: Span
  parent: SpanNode | undefined
  readonly children: SpanNode[]
  /** Another span with the same id: Zipkin's client and server share one. */
  readonly twin: SpanNode | undefined
}

export interface Forest {
  /** Every parent comes before its children. */
  readonly nodes: readonly SpanNode[]
  readonly traces: number
  /** Spans whose parent is not in the files. */
  readonly orphans: number
  /** Spans that occur twice, or were reported in parts. */
  readonly duplicates: number
  /** Spans that are their own ancestors, and their descendants. They are not in `nodes`. */
  readonly cyclic: number
  readonly find: (reference: SpanReference) => SpanNode | undefined
}

/** Keeps the search linear in a file whose spans all have one id. */
const MAX_TWINS = 16

function findTwin(first: SpanNode | undefined, matches: (span: Span) => boolean): SpanNode | undefined {
  let node = first
  for (let count = 0; node && count < MAX_TWINS; count += 1) {
    if (matches(node.span)) return node
    node = node.twin
  }
  return undefined
}

const isSameSpan = (a: Span, b: Span): boolean =>
  (a.service === b.service || a.service === UNKNOWN_SERVICE || b.service === UNKNOWN_SERVICE) &&
  (a.kind === b.kind ? !(Math.abs(a.start - b.start) > 0.001 && a.duration + b.duration >= 0) : isPart(a) || isPart(b))

/** Zipkin accepts late tags and annotations as a span without a kind or duration. */
const isPart = (span: Span): boolean => span.kind === 'internal' && Number.isNaN(span.duration)

function mergeParts(a: Span, b: Span): Span {
  const main = Number.isNaN(a.duration) && !Number.isNaN(b.duration) ? b : a
  const other = main === a ? b : a
  return {
    ...main,
    parent: main.parent || other.parent,
    service: main.service === UNKNOWN_SERVICE ? other.service : main.service,
    name: main.name || other.name,
    kind: main.kind === 'internal' ? other.kind : main.kind,
    start: Number.isNaN(main.start) ? other.start : main.start,
    isError: main.isError || other.isError,
    attributes: Object.fromEntries(
      Object.entries(main.attributes).map(([field, value]) => [field, value ?? other.attributes[field]]),
    ),
  }
}

const receives = ({ kind }: Span): boolean => kind === 'server' || kind === 'consumer'

function findParent({ span }: SpanNode, byId: ReadonlyMap<string, SpanNode>): SpanNode | undefined {
  const sender = receives(span) && findTwin(byId.get(span.id), ({ kind }) => kind === 'client' || kind === 'producer')
  if (sender) return sender
  const first = span.parent === '' || span.parent === span.id ? undefined : byId.get(span.parent)
  if (!first?.twin) return first
  // The children of a shared id belong to its server.
  return (
    findTwin(first, (twin) => receives(twin) && twin.service === span.service) ??
    findTwin(first, (twin) => twin.service === span.service) ??
    findTwin(first, receives) ??
    first
  )
}

/** Gives each span whose parent is missing to the server span of its service that was in progress, if there is one. */
function adopt(orphans: readonly SpanNode[], nodes: readonly SpanNode[]): void {
  const servers = new Map<string, SpanNode | undefined>()
  for (const node of nodes)
    if (node.span.kind === 'server') servers.set(node.span.service, servers.has(node.span.service) ? undefined : node)
  for (const orphan of orphans) {
    const { service, start } = orphan.span
    const server = receives(orphan.span) ? undefined : servers.get(service)
    if (server && start > server.span.start && start < server.span.start + server.span.duration) orphan.parent = server
  }
}

/** Joins spans to their parents, in time linear in their number. */
export function buildForest(spans: readonly Span[]): Forest {
  const traces = new Map<string, { readonly byId: Map<string, SpanNode>; readonly nodes: SpanNode[] }>()
  let duplicates = 0
  for (const span of spans) {
    const trace = traces.get(span.trace) ?? { byId: new Map<string, SpanNode>(), nodes: [] as SpanNode[] }
    if (trace.nodes.length === 0) traces.set(span.trace, trace)
    const twin = trace.byId.get(span.id)
    const same = twin && findTwin(twin, (other) => isSameSpan(span, other))
    if (same) {
      same.span = mergeParts(same.span, span)
      duplicates += 1
      continue
    }
    const node: SpanNode = { index: -1, span, parent: undefined, children: [], twin }
    trace.byId.set(span.id, node)
    trace.nodes.push(node)
  }
  const ordered: SpanNode[] = []
  let orphans = 0
  for (const { byId, nodes } of traces.values()) {
    for (const node of nodes) node.parent = findParent(node, byId)
    const lost = nodes.filter(({ parent, span }) => !parent && span.parent !== '' && span.parent !== span.id)
    orphans += lost.length
    if (lost.length > 0) adopt(lost, nodes)
    for (const node of nodes) (node.parent?.children ?? ordered).push(node)
  }
  for (let index = 0; index < ordered.length; index += 1) {
    const node = ordered[index]!
    node.index = index
    for (const child of node.children) ordered.push(child)
  }
  return {
    nodes: ordered,
    traces: traces.size,
    orphans,
    duplicates,
    cyclic: spans.length - duplicates - ordered.length,
    find: ({ id, trace }) => traces.get(trace)?.byId.get(id),
  }
}
