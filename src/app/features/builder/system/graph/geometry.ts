import type { Size } from '../../../../diagram/fit.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** A rectangle, positioned by its top left corner. */
export interface Box extends Point, Size {}

/** The direction in which calls run. */
export type Direction = 'right' | 'down'

/** A cubic Bézier curve: its start, two control points and its end. */
export type Curve = readonly [Point, Point, Point, Point]

export interface Link {
  readonly id: string
  readonly from: string
  readonly to: string
}

export interface Route extends Link {
  /** From the caller's outline to the callee's. */
  readonly curves: readonly Curve[]
}

/** Everything that affects the layout. The first node stands for the clients. */
export interface Topology {
  readonly nodes: readonly { readonly id: string; readonly titleWidth: number }[]
  readonly edges: readonly (Link & { readonly label: Size })[]
}

/** The geometry of a graph, in pixels at a zoom of 1. Nodes are keyed by scope, and routes by the key of their call. */
export interface GraphLayout {
  readonly topology: Topology
  readonly direction: Direction
  /** The height of an ordinary node. One with many arrows is larger. */
  readonly nodeHeight: number
  readonly nodes: ReadonlyMap<string, Box>
  readonly routes: ReadonlyMap<string, Route>
  /** Encloses all nodes and arrows. */
  readonly bounds: Box
}

export const FONT_SIZE = 12
export const LINE_HEIGHT = 14
/** The zoom at which text is 11 px tall. */
export const LEGIBLE_ZOOM = 11 / FONT_SIZE

export const CARD: Size = { width: 140, height: 120 }

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})

export const inflate = ({ x, y, width, height }: Box, dx: number, dy = dx): Box => ({
  x: x - dx,
  y: y - dy,
  width: width + 2 * dx,
  height: height + 2 * dy,
})

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

export const contains = (box: Box, { x, y }: Point): boolean =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height

export function enclose(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x))
  const y = Math.min(...boxes.map((box) => box.y))
  const right = Math.max(...boxes.map((box) => box.x + box.width))
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return { x, y, width: right - x, height: bottom - y }
}

/** Swaps the axes. The layout computes a graph that runs down as one that runs to the right, and then transposes it. */
export const transpose = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width })

export function pointOn([a, b, c, d]: Curve, t: number): Point {
  const s = 1 - t
  const along = (axis: 'x' | 'y'): number =>
    s * s * s * a[axis] + 3 * s * t * (s * b[axis] + t * c[axis]) + t * t * t * d[axis]
  return { x: along('x'), y: along('y') }
}

/** Returns points along curves, about `step` pixels apart. */
export const samplePoints = (curves: readonly Curve[], step: number): readonly Point[] =>
  curves.flatMap((curve) => {
    const count = Math.max(2, Math.ceil(Math.hypot(curve[3].x - curve[0].x, curve[3].y - curve[0].y) / step))
    return Array.from({ length: count }, (_, index) => pointOn(curve, (index + 0.5) / count))
  })

export const midpointOf = ({ curves }: Route): Point => pointOn(curves[Math.floor(curves.length / 2)]!, 0.5)
