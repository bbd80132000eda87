import { type Curve, listCurves, listHooks, listLoops, listStraightLines } from './curves.ts'
import { between, distance, dot, extentAlong, move, type Point, turnLeft, unitVector } from './geometry.ts'
import { type GraphEdge, joins, type PlacedNode } from './graph.ts'
import {
  DEFECT,
  isPlainlyBlocked,
  type Labelling,
  type Line,
  labelConflict,
  lineConflict,
  listLabellings,
  type Route,
  type Scene,
  traceLine,
} from './route-cost.ts'

const NO_LABEL = { width: 22, height: 22 }
const MAX_ROUNDS = 2
/** With more edges than this, only defects are repaired, because improving every route takes seconds. */
const MAX_POLISHED_EDGES = 14
/** The search for a repair gives up if it would have to move more arrows than this. */
const MAX_DISPLACED = 3
/** Curves are not even listed if a straight line has at most this cost beyond its own. */
const CURVE_PREMIUM = 45
const MAX_LANE_COST = 130
/** Puts an arrow that skips ahead above the usual path, and one that returns below it. */
const ANTICLOCKWISE_COST = 12

/** A curve, with what has been computed about it so far. */
interface Option {
  readonly curve: Curve
  isBlocked?: boolean
  line?: Line
  labellings?: readonly Labelling[]
}

/** Finds the cheapest route of one edge beside the given routes, if any costs less than `limit`. */
type Search = (others: readonly Route[], limit?: number) => Route | undefined

/** Of three arrows, the one that runs against the others goes between them. */
function orderLanes(bundle: readonly GraphEdge[]): readonly GraphEdge[] {
  const lone = bundle.find((edge) => bundle.every((other) => other === edge || other.from !== edge.from))
  return lone && bundle.length === 3 ? bundle.filter((edge) => edge !== lone).toSpliced(1, 0, lone) : bundle
}

/** Arrows between the same two nodes lie symmetrically side by side. Returns the middle of this edge's lane. */
function findLane(edge: GraphEdge, edges: readonly GraphEdge[], from: PlacedNode, to: PlacedNode): Point | undefined {
  const bundle = orderLanes(edges.filter((other) => joins(other, edge.from, edge.to)))
  const isAligned = Math.min(Math.abs(from.x - to.x), Math.abs(from.y - to.y)) < 8
  if (bundle.length < 2 || from === to || !isAligned) return undefined
  const normal = turnLeft(bundle[0]?.from === edge.from ? unitVector(from, to) : unitVector(to, from))
  const widths = bundle.map(({ label = NO_LABEL }) => extentAlong(label, normal))
  const pitch = 6 + Math.max(...widths.slice(1).map((width, i) => (width + (widths[i] ?? 0)) / 2))
  return move(between(from, to), normal, pitch * ((bundle.length - 1) / 2 - bundle.indexOf(edge)))
}

function rankOptions(curves: Curve[], lane: Point | undefined, from: PlacedNode, to: PlacedNode): Option[] {
  const normal = turnLeft(unitVector(from, to))
  const reference = lane ?? between(from, to)
  for (const curve of curves) {
    const offset = dot(move(curve.middle, reference, -1), normal)
    if (lane) curve.cost += Math.min(MAX_LANE_COST, 12 * Math.abs(offset))
    else if (curve.shape === 'detour' && offset < 0) curve.cost += ANTICLOCKWISE_COST
  }
  return curves.sort((a, b) => a.cost - b.cost).map((curve) => ({ curve }))
}

/** Adds the conflicts with other routes to a cost, until it reaches `limit`. */
function addConflicts(
  cost: number,
  others: readonly Route[],
  limit: number,
  conflict: (other: Route) => number,
): number {
  let sum = cost
  for (const other of others) {
    if (sum >= limit) break
    sum += conflict(other)
  }
  return sum
}

function createSearch(edge: GraphEdge, edges: readonly GraphEdge[], scene: Scene): Search {
  const [from, to] = findEnds(edge, scene)
  const lane = findLane(edge, edges, from, to)
  const outward = lane && unitVector(between(from, to), lane)
  const isLoop = from === to || from.parent === to.id || to.parent === from.id
  const own = [from.id, to.id, from.parent, to.parent]
  const obstacles = scene.boxes.filter((_, i) => !own.includes(scene.nodes[i]?.id))
  const simple = rankOptions(
    isLoop ? listLoops(from, to, edge.label ?? NO_LABEL) : listStraightLines(from, to, lane),
    lane,
    from,
    to,
  )
  let curved: Option[] | undefined
  let hooked: Option[] | undefined
  const findBest = (options: readonly Option[], others: readonly Route[], limit: number): Route | undefined => {
    let best: Route | undefined
    let least = limit
    for (const option of options) {
      if (option.curve.cost >= least) break
      option.isBlocked ??= isPlainlyBlocked(option.curve, obstacles)
      if (option.isBlocked && least < Infinity) continue
      option.line ??= traceLine(option.curve, from, to, scene)
      const { line } = option
      const lineCost = addConflicts(line.cost, others, least, (other) => lineConflict(line, other))
      if (lineCost >= least) continue
      option.labellings ??= listLabellings(edge, line, scene, outward)
      for (const labelling of option.labellings) {
        if (lineCost + labelling.cost >= least) break
        const cost = addConflicts(lineCost + labelling.cost, others, least, (other) => labelConflict(labelling, other))
        if (cost >= least) continue
        least = cost
        best = { edge, line, labelling }
      }
    }
    return best
  }
  return (others, limit = Infinity) => {
    const route = findBest(simple, others, limit)
    const cost = route ? costBeside(route, others) : limit
    const isAsGoodAsAny = !lane && cost < (simple[0]?.curve.cost ?? 0) + CURVE_PREMIUM
    if (isLoop || isAsGoodAsAny) return route
    curved ??= rankOptions(listCurves(from, to, lane), lane, from, to)
    const best = findBest(curved, others, cost) ?? route
    if (best || !scene.allowsHooks || limit < DEFECT) return best
    hooked ??= rankOptions(listHooks(from, to), undefined, from, to)
    return findBest(hooked, others, DEFECT)
  }
}

function findEnds(edge: GraphEdge, { nodes }: Scene): [PlacedNode, PlacedNode] {
  const [from, to] = [edge.from, edge.to].map((end) => nodes.find(({ id }) => id === end))
  if (!from || !to) throw new Error(`The edge from ${edge.from} to ${edge.to} ends at a node that is not drawn.`)
  return [from, to]
}

const conflictOf = (a: Route, b: Route): number => lineConflict(a.line, b) + labelConflict(a.labelling, b)

const costBeside = (route: Route, others: readonly Route[]): number =>
  addConflicts(route.line.cost + route.labelling.cost, others, Infinity, (other) => conflictOf(route, other))

export const totalCost = (routes: readonly Route[]): number =>
  routes.reduce((sum, route, i) => sum + costBeside(route, routes.slice(0, i)), 0)

/** Lists the routes that cover or touch something. */
export const listDefective = (routes: readonly Route[]): Route[] =>
  routes.filter((route, i) => costBeside(route, routes.slice(0, i)) >= DEFECT)

/**
 * Draws each edge as the cheapest line or curve, shortest first, beside the `fixed` routes. Each edge in turn is then
 * routed ahead of those in its way, and the result is kept if it costs less.
 */
export function routeEdges(edges: readonly GraphEdge[], scene: Scene, fixed: readonly Route[]): Route[] {
  const searches = new Map(edges.map((edge) => [edge, createSearch(edge, edges, scene)]))
  const reroute = (current: Route[], order: readonly GraphEdge[], limit: number): Route[] => {
    const next = current.filter(({ edge }) => !order.includes(edge))
    let budget = limit - totalCost(next)
    for (const edge of order) {
      const search = searches.get(edge)
      // Looking for a route without defects first is much quicker.
      const route = search?.(next, Math.min(budget, DEFECT)) ?? (budget > DEFECT ? search?.(next, budget) : undefined)
      if (!route) return current
      budget -= costBeside(route, next)
      next.push(route)
    }
    return next
  }
  const spanOf = (edge: GraphEdge): number => distance(...findEnds(edge, scene)) || Number.MAX_SAFE_INTEGER
  const order = edges.toSorted((a, b) => spanOf(a) - spanOf(b))
  let routes = reroute([...fixed], order, Infinity)
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const before = routes
    for (const edge of order) {
      const present = routes.find((route) => route.edge === edge)
      const others = routes.filter((route) => route !== present)
      if (edges.length > MAX_POLISHED_EDGES && present && costBeside(present, others) < DEFECT) continue
      const ideal = searches.get(edge)?.(fixed, DEFECT)
      for (const wanted of [present, ideal]) {
        const inTheWay = routes.filter(
          (other) => wanted && other.edge !== edge && !fixed.includes(other) && conflictOf(wanted, other) > 0,
        )
        if (inTheWay.length > MAX_DISPLACED) continue
        if (inTheWay.length === 0 && wanted?.labelling === present?.labelling) continue
        routes = reroute(routes, [edge, ...inTheWay.map((other) => other.edge)], totalCost(routes) - 1)
      }
    }
    if (routes === before) break
  }
  return routes
}
