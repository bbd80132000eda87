import type { Size } from '../fit.ts'
import {
  between,
  distance,
  dot,
  extentAlong,
  move,
  type Path,
  type Point,
  type Segment,
  turnLeft,
  unitVector,
} from './geometry.ts'
import type { PlacedNode } from './graph.ts'
import { listFacingPorts, listPorts, maxOffset, type Port, portAt, SIDES } from './ports.ts'

/** One way to draw an arrow. */
export interface Curve {
  readonly shape: keyof typeof SHAPE_COST
  readonly tip: Point
  readonly middle: Point
  /** Grows with its length, its bends, and the distance of its ends from the middle of their sides. */
  cost: number
  /** Returns the path up to the base of the arrowhead. Most curves are never traced, because a cheaper one is free. */
  trace(): Path
}

export const HEAD_LENGTH = 9

const SHAPE_COST = { straight: 0, corner: 14, wave: 26, arc: 50, diagonal: 40, detour: 36, zigzag: 80, hook: 220 }
const LENGTH_COST = 0.25
const OFF_CENTRE_COST = 16
const OFFSET_COST = 0.3
/** The cosine of the flattest angle to the normal at which an arrow may meet a node. */
const MIN_INCIDENCE = 0.55
const ARC_HEIGHTS = [16, 40].flatMap((height) => [height, -height])
const DETOUR_DEPTHS = [30, 46, 64, 86, 114, 150, 200, 270]
/** The lengths of a hook's first and last legs. */
const HOOK_LEGS = [18, 40, 76, 130]
const MIN_HOOK_SPAN = 28
const MAX_CORNER_RADIUS = 64

function curveOf(
  shape: keyof typeof SHAPE_COST,
  start: Port,
  tip: Port,
  length: number,
  middle: Point,
  segments: () => Segment[],
): Curve {
  const isOffCentre = shape === 'straight' && Math.min(start.offset, tip.offset) > 1
  const cost =
    SHAPE_COST[shape] +
    (isOffCentre ? OFF_CENTRE_COST : 0) +
    LENGTH_COST * length +
    OFFSET_COST * (start.offset + tip.offset)
  return {
    shape,
    tip: { x: tip.x, y: tip.y },
    middle,
    cost,
    trace: () => ({ start: { x: start.x, y: start.y }, segments: segments() }),
  }
}

const headBase = (tip: Point, from: Point): Point => move(tip, unitVector(tip, from), HEAD_LENGTH)

const faces = (port: Port, point: Point): boolean => dot(port.side, unitVector(port, point)) >= MIN_INCIDENCE

const line = (shape: 'straight' | 'diagonal', start: Port, tip: Port): Curve =>
  curveOf(shape, start, tip, distance(start, tip), between(start, tip), () => [[headBase(tip, start)]])

/** Lists a slanted line and parabolic arcs, one of which passes `via`. */
function listArcs(start: Port, tip: Port, via: Point | undefined): Curve[] {
  const chord = distance(start, tip)
  const heading = unitVector(start, tip)
  if (dot(heading, start.side) < -0.3 || dot(heading, tip.side) > 0.3) return []
  const centre = between(start, tip)
  const normal = turnLeft(heading)
  // A line that is almost level looks like a mistake.
  const isSlanted = Math.min(Math.abs(heading.x), Math.abs(heading.y)) > 0.2
  const curves = isSlanted && faces(start, tip) && faces(tip, start) ? [line('diagonal', start, tip)] : []
  for (const height of via ? [dot(move(via, centre, -1), normal), ...ARC_HEIGHTS] : ARC_HEIGHTS) {
    const control = move(centre, normal, 2 * height)
    if (Math.abs(height) > chord / 2.5 || !faces(start, control) || !faces(tip, control)) continue
    const base = headBase(tip, control)
    const skew = isSlanted ? 0 : 4 * Math.min(Math.abs(tip.x - start.x), Math.abs(tip.y - start.y))
    const length = chord + 3 * Math.abs(height) + skew
    curves.push(
      curveOf('arc', start, tip, length, move(centre, normal, height), () => [
        [between(start, control, 2 / 3), between(base, control, 2 / 3), base],
      ]),
    )
  }
  return curves
}

/** Follows horizontal and vertical legs, and rounds each corner as widely as they allow. */
function roundCorners(start: Point, corners: readonly Point[], end: Point): Segment[] {
  const turns = corners.flatMap((corner, i): Segment[] => {
    const before = corners[i - 1] ? between(corners[i - 1] ?? start, corner) : start
    const after = corners[i + 1] ? between(corners[i + 1] ?? end, corner) : end
    const radius = Math.min(MAX_CORNER_RADIUS, 1.8 * distance(before, corner), 1.8 * distance(after, corner))
    const toward = (point: Point): Point =>
      move(corner, unitVector(corner, point), Math.min(radius, distance(corner, point)))
    const entry = toward(before)
    const exit = toward(after)
    return [[entry], [between(entry, corner, 0.58), between(exit, corner, 0.58), exit]]
  })
  return [...turns, [end]]
}

/** Lists the curves that meet both nodes at a right angle, and so have the shape of an L, a U or an S. */
function listBends(start: Port, tip: Port): Curve[] {
  const base = move(tip, tip.side, HEAD_LENGTH)
  const span = move(base, start, -1)
  const ahead = dot(span, start.side)
  const aside = Math.abs(dot(span, turnLeft(start.side)))
  const alignment = dot(start.side, tip.side)
  const twoCorners = (shape: 'detour' | 'zigzag', out: number): Curve => {
    const first = move(start, start.side, out)
    const second = move(base, start.side, out - ahead)
    return curveOf(shape, start, tip, out + aside + Math.abs(out - ahead), between(first, second), () =>
      roundCorners(start, [first, second], base),
    )
  }
  if (alignment > 0)
    return aside < 28
      ? []
      : DETOUR_DEPTHS.map((depth) => twoCorners('detour', depth + Math.max(0, ahead - HEAD_LENGTH)))
  if (ahead < 14) return []
  if (alignment === 0) {
    const corner = move(start, start.side, ahead)
    if (dot(span, tip.side) > -12) return []
    return [
      curveOf('corner', start, tip, ahead + aside, between(corner, between(start, tip)), () =>
        roundCorners(start, [corner], base),
      ),
    ]
  }
  if (aside < 8) return []
  const wave = curveOf('wave', start, tip, ahead + aside, between(start, tip), () => [
    [move(start, start.side, ahead / 2), move(base, tip.side, ahead / 2), base],
  ])
  const turns = ahead > 70 ? [22, ahead / 2, ahead - 16] : [ahead / 2]
  return [...(aside < 2.5 * ahead ? [wave] : []), ...(aside > 60 ? turns.map((out) => twoCorners('zigzag', out)) : [])]
}

/** Lists the horizontal and vertical lines between two nodes. */
export const listStraightLines = (from: PlacedNode, to: PlacedNode, via: Point | undefined): Curve[] =>
  listFacingPorts(from, to, via ?? between(from, to)).map(([start, tip]) => line('straight', start, tip))

/** Whether a port is in the half of its side that lies away from another node. */
function isAverted(port: Port, own: PlacedNode, other: PlacedNode): boolean {
  const along = turnLeft(port.side)
  return dot(move(port, own, -1), along) * dot(move(other, own, -1), along) < -1
}

/** Lists the other ways to join two nodes. Some of them pass through `via`. */
export function listCurves(from: PlacedNode, to: PlacedNode, via: Point | undefined): Curve[] {
  const curves: Curve[] = []
  const tips = listPorts(to).map((tip) => ({ tip, isFar: isAverted(tip, to, from) }))
  for (const start of listPorts(from)) {
    const startsFar = isAverted(start, from, to)
    for (const { tip, isFar } of tips) {
      // Detours are the most numerous curves, so only those that nest inside each other are listed.
      if (start.side === tip.side && startsFar !== isFar) continue
      curves.push(...listBends(start, tip))
      if (!startsFar && !isFar) curves.push(...listArcs(start, tip, via))
    }
  }
  return curves
}

/** Lists the curves with three corners, which can reach a node that is surrounded by others. */
export function listHooks(from: PlacedNode, to: PlacedNode): Curve[] {
  const hook = (start: Port, tip: Port, out: number, back: number): Curve[] => {
    const base = move(tip, tip.side, HEAD_LENGTH)
    const first = move(start, start.side, out)
    const last = move(base, tip.side, back)
    const middle = move(first, tip.side, dot(move(last, first, -1), tip.side))
    if (Math.min(distance(first, middle), distance(middle, last)) < MIN_HOOK_SPAN) return []
    const length = out + distance(first, middle) + distance(middle, last) + back
    return [curveOf('hook', start, tip, length, middle, () => roundCorners(start, [first, middle, last], base))]
  }
  return listPorts(from).flatMap((start) =>
    listPorts(to)
      .filter((tip) => dot(start.side, tip.side) === 0)
      .flatMap((tip) => HOOK_LEGS.flatMap((out) => HOOK_LEGS.flatMap((back) => hook(start, tip, out, back)))),
  )
}

/** Lists loops through a label on each side of a node. One end may be a state inside the other. */
export function listLoops(from: PlacedNode, to: PlacedNode, label: Size): Curve[] {
  const [inner, outer] = from.parent === to.id ? [from, to] : [to, from]
  const loop = (side: Point, gap: number, shift: number): Curve => {
    const along = turnLeft(side)
    const half = extentAlong(label, along) / 2
    const limit = maxOffset(inner, side)
    const opening = Math.min(half + 6, shift === 0 ? limit : limit / 2)
    const centre = move(inner, along, shift * (limit - opening))
    const portOf = (node: PlacedNode, offset: number): Port =>
      portAt(node, side, dot(move(centre, node, -1), along) + offset)
    const depth = gap + extentAlong(label, side) / 2
    const middle = move(portOf(outer, 0), side, depth)
    const flank = (sign: number): [Point, Point, Point] => [
      move(move(middle, along, sign * (half + 12)), side, -0.55 * depth),
      move(middle, along, sign * (half + 18)),
      move(middle, along, sign * (half - 4)),
    ]
    const tip = portOf(to, -opening)
    const [near, far, exit] = flank(-1)
    const base = headBase(tip, near)
    return curveOf('detour', portOf(from, opening), tip, 2 * depth + 80 * Math.abs(shift), middle, () => [
      flank(1),
      [exit],
      [far, near, base],
    ])
  }
  return SIDES.flatMap((side) => [22, 36, 60].flatMap((gap) => [0, 1, -1].map((shift) => loop(side, gap, shift))))
}
