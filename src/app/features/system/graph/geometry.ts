import type { Size } from '../../../diagram/fit.ts'

/** How much a layout has room for: cards with labelled calls, cards alone, or only each node's name and status. */
export type Density = 'labelled' | 'cards' | 'compact'

export interface Point {
  readonly x: number
  readonly y: number
}

/** A rectangle, positioned by its top left corner. */
export interface Box extends Point, Size {}

export interface Route {
  readonly from: string
  readonly to: string
  readonly points: readonly Point[]
  /** The space reserved for the call's label. */
  readonly label?: Box
}

/** The geometry of a graph, in pixels at a zoom of 1. Nodes are keyed by scope, and routes by the key of their call. */
export interface GraphLayout extends Size {
  readonly density: Density
  /** In a grid, arrows share the gaps between the nodes, so only a few can be shown at once. */
  readonly direction: 'right' | 'down' | 'grid'
  readonly nodes: ReadonlyMap<string, Box>
  readonly routes: ReadonlyMap<string, Route>
}

/** Everything that affects the layout. The first node stands for the clients. */
export interface Topology {
  readonly nodes: readonly { readonly id: string; readonly titleWidth: number }[]
  readonly edges: readonly { readonly id: string; readonly from: string; readonly to: string; readonly label: Size }[]
}

export const FONT_SIZE = 12
export const LINE_HEIGHT = 14
/** The zoom at which text is 11 px tall. */
export const LEGIBLE_ZOOM = 11 / FONT_SIZE

export const CARD: Size = { width: 140, height: 120 }
export const TILE_HEIGHT = 34
/** Space around the nodes. The bottom has room for the legend and the zoom buttons. */
export const PADDING = { side: 6, bottom: 36 }

export const zoomToContain = (drawing: Size, viewport: Size): number =>
  Math.min(viewport.width / drawing.width, viewport.height / drawing.height)

export const isLegibleIn = (drawing: Size, viewport: Size): boolean => zoomToContain(drawing, viewport) >= LEGIBLE_ZOOM
