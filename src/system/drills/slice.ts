import type { Millis } from '../../base/units.ts'
import type { Link, Node, Topology } from './topology.ts'
import { type Entry, writeTime } from './values.ts'

// Most candidates for a drill fail. They are tried on a slice of the system, whose cost hardly depends on its size.

/** The service that stands for all those outside a slice. */
export const STUB = 'others'

/** The mappings of a system's YAML. */
export interface Parts {
  readonly services: Readonly<Record<string, Entry>>
  readonly queues?: Entry
}

/**
 * Lists the `focus` service, or the consumer of the `focus` queue, and everything upstream that determines its load.
 */
function listUpstream({ nodes, queue }: Topology, focus: string): ReadonlySet<Node> {
  const first = focus === queue?.name ? queue.consumer : nodes.find(({ name }) => name === focus)!
  const cached = nodes.flatMap(({ links }) => links.filter(({ cache }) => cache?.server === first))
  const kept = new Set([nodes[0]!, first, ...cached.map(({ to }) => to)])
  for (const node of kept) {
    if (node === queue?.consumer && queue.producer) kept.add(queue.producer)
    for (const caller of nodes)
      for (const { cache } of caller.links.filter(({ to }) => to === node))
        kept.add(caller).add(cache?.server ?? caller)
  }
  return kept
}

/** Keeps the paths from the clients to `focus`. One call to the stub takes as long as the calls that it replaces. */
export function sliceParts(parts: Parts, topology: Topology, focus: string, timeOf: (link: Link) => Millis): Parts {
  const nodes = [...listUpstream(topology, focus)]
  const isKept = (name: string): boolean => nodes.some((node) => node.name === name)
  const keep = (entry: Entry): Entry => Object.fromEntries(Object.entries(entry).filter(([name]) => isKept(name)))
  const hasQueue = topology.queue !== undefined && nodes.includes(topology.queue.consumer)

  function slice(node: Node, entry: Entry): Entry {
    const { calls = {}, operations, pools, publishes, ...rest } = entry as Readonly<Record<string, Entry>>
    const time = node.links
      .filter(({ to }) => to.name in calls && !isKept(to.name))
      .map(timeOf)
      .reduce((all, next) => (node.parallel ? Math.max(all, next) : all + next), 0)
    const sliced = Object.entries(operations ?? {}).map(([name, own]) => [name, slice(node, own as Entry)])
    return {
      ...rest,
      ...(pools && { pools: keep(pools) }),
      ...(publishes && hasQueue && { publishes }),
      ...(operations && { operations: Object.fromEntries(sliced) }),
      calls: { ...keep(calls), ...(time > 0 && { [STUB]: { latency: writeTime(Math.ceil(time / 2)) } }) },
    }
  }

  const services = Object.fromEntries(nodes.map((node) => [node.name, slice(node, parts.services[node.name]!)]))
  return { services: { ...services, [STUB]: { serviceTime: 0 } }, ...(hasQueue && { queues: parts.queues! }) }
}
