import type { Link, Topology } from '../geometry.ts'

/** The calls without those that close a cycle, as queues and operations can. Each pair of nodes appears once. */
export function listForwardLinks({ nodes, edges }: Topology): readonly Link[] {
  const forward: Link[] = []
  const states = new Map<string, 'open' | 'done'>()
  function visit(id: string): void {
    if (states.has(id)) return
    states.set(id, 'open')
    const callees = new Map(edges.filter(({ from }) => from === id).map((edge) => [edge.to, edge]))
    for (const [to, edge] of callees) {
      if (states.get(to) === 'open') continue
      forward.push(edge)
      visit(to)
    }
    states.set(id, 'done')
  }
  for (const { id } of nodes) visit(id)
  return forward
}

/**
 * Returns a function that puts each node in a layer after all of its callers, with at most `limit` nodes in a layer.
 * Where a layer is full, the nodes with the longest chains of calls below them go first, as in list scheduling.
 */
export function createLayering(ids: readonly string[], links: readonly Link[]): (limit: number) => string[][] {
  const callers = new Map(ids.map((id) => [id, links.filter(({ to }) => to === id).map(({ from }) => from)]))
  const depths = new Map<string, number>()
  function depthOf(id: string): number {
    const known = depths.get(id)
    const depth = known ?? Math.max(0, ...links.filter(({ from }) => from === id).map(({ to }) => 1 + depthOf(to)))
    depths.set(id, depth)
    return depth
  }
  return (limit) => {
    const layers = [ids.slice(0, 1)]
    const placed = new Map([[ids[0]!, 0]])
    const lastCaller = (id: string): number => Math.max(0, ...callers.get(id)!.map((caller) => placed.get(caller)!))
    while (placed.size < ids.length) {
      const layer = ids
        .filter((id) => !placed.has(id) && callers.get(id)!.every((caller) => placed.has(caller)))
        .toSorted((a, b) => depthOf(b) - depthOf(a) || lastCaller(b) - lastCaller(a))
        .slice(0, limit)
      for (const id of layer) placed.set(id, placed.size)
      layers.push(ids.filter((id) => layer.includes(id)))
    }
    return layers
  }
}
