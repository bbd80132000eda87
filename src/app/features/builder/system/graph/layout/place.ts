import type { Size } from '../../../../../diagram/fit.ts'
import {
  type Box,
  boxAround,
  centreOf,
  type Direction,
  enclose,
  inflate,
  overlap,
  type Point,
  type Topology,
} from '../geometry.ts'
import { NODE_GAP } from './sizes.ts'

const SEARCH_STEP = 10
/** The gap between a new node and its caller, which fits a call's label. */
const NEW_GAP = 96

/** Whether two nodes leave room for arrows between them. Centres are rounded, which can take up to a pixel of a gap. */
export const areApart = (a: Box, b: Box, direction: Direction): boolean =>
  !overlap(inflate(a, NODE_GAP.across - 2, (direction === 'down' ? NODE_GAP.along : NODE_GAP.across) - 2), b)

/** Returns the centre nearest to `wanted`, along one of the axes, at which a node covers no other. */
export function findFreeCentre(wanted: Point, size: Size, others: readonly Box[], direction: Direction): Point {
  for (let distance = 0; ; distance += SEARCH_STEP) {
    // A step across the flow keeps a node in its layer, so it may be twice as long.
    const [dx, dy] = direction === 'right' ? [distance / 2, distance] : [distance, distance / 2]
    const free = [
      { x: wanted.x, y: wanted.y + dy },
      { x: wanted.x, y: wanted.y - dy },
      { x: wanted.x + dx, y: wanted.y },
      { x: wanted.x - dx, y: wanted.y },
    ]
      .map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y) }))
      .find((centre) => others.every((other) => areApart(boxAround(centre, size), other, direction)))
    if (free) return free
  }
}

/** Where a node without a position belongs: after its callers, or else before its callees, or else beside the graph. */
function suggestCentre(
  id: string,
  size: Size,
  { edges }: Topology,
  placed: ReadonlyMap<string, Box>,
  direction: Direction,
): Point {
  const callers = edges.flatMap(({ from, to }) => (to === id && placed.get(from)) || [])
  const callees = edges.flatMap(({ from, to }) => (from === id && placed.get(to)) || [])
  const neighbours = callers.length > 0 ? callers : callees
  const anchor = enclose(neighbours.length > 0 ? neighbours : [...placed.values()])
  const centre = centreOf(anchor)
  const sign = callers.length === 0 && callees.length > 0 ? -1 : 1
  return (direction === 'right') === neighbours.length > 0
    ? { ...centre, x: centre.x + sign * ((anchor.width + size.width) / 2 + NEW_GAP) }
    : { ...centre, y: centre.y + sign * ((anchor.height + size.height) / 2 + NEW_GAP / 2) }
}

/** Returns the box of every node. Those without a centre go to a free place near their neighbours. */
export function placeNodes(
  topology: Topology,
  centres: ReadonlyMap<string, Point>,
  sizes: ReadonlyMap<string, Size>,
  direction: Direction,
): ReadonlyMap<string, Box> {
  const placed = new Map([...centres].map(([id, centre]) => [id, boxAround(centre, sizes.get(id)!)]))
  for (const [id, size] of sizes) {
    if (placed.has(id)) continue
    const wanted = suggestCentre(id, size, topology, placed, direction)
    placed.set(id, boxAround(findFreeCentre(wanted, size, [...placed.values()], direction), size))
  }
  return new Map(topology.nodes.map(({ id }) => [id, placed.get(id)!]))
}
