import type { Viewport } from '@xyflow/react'
import type { Size } from '../../../../diagram/fit.ts'
import { getTextScale } from '../../../../ui/text-scale.ts'
import { type Box, CARD, centreOf, clamp, type GraphLayout, LEGIBLE_ZOOM } from './geometry.ts'

const MAX_FITTED_ZOOM = 1.4
export const ZOOM_STEP = 1.6
/** Space around a fitted graph, in screen pixels. The bottom has room for the legend and the zoom buttons. */
const PADDING = { side: 9, bottom: 40 }
/** Content is redrawn each time the zoom has changed by this factor. */
const RESOLUTION_STEP = 1.04

const legibleZoom = (): number => LEGIBLE_ZOOM * getTextScale()

/** The resolution at which every node has room for a card. */
const fullResolution = ({ nodeHeight }: GraphLayout): number => Math.max(1, CARD.height / nodeHeight)

/**
 * Returns the drawing units per layout pixel. Nodes keep their place at every zoom, while their text stays at least
 * 11 px tall. So a node has room only for its name from a distance, and for a whole card from close up.
 */
export function resolutionAt(layout: GraphLayout, zoom: number): number {
  const steps = Math.floor(Math.log(zoom / legibleZoom()) / Math.log(RESOLUTION_STEP) + 1e-9)
  return Math.min(fullResolution(layout), RESOLUTION_STEP ** steps)
}

const roomIn = ({ width, height }: Size): Size => ({
  width: Math.max(1, width - 2 * PADDING.side),
  height: Math.max(1, height - PADDING.side - PADDING.bottom),
})

function centreOn(box: Box, zoom: number, frame: Size): Viewport {
  const { x, y } = centreOf(box)
  const { width, height } = roomIn(frame)
  return { zoom, x: PADDING.side + width / 2 - x * zoom, y: PADDING.side + height / 2 - y * zoom }
}

/** Shows all of `bounds`. */
export function fitViewport(bounds: Box, frame: Size): Viewport {
  const { width, height } = roomIn(frame)
  return centreOn(
    bounds,
    Math.min(MAX_FITTED_ZOOM * getTextScale(), width / bounds.width, height / bounds.height),
    frame,
  )
}

/** The part of the layout that is in view above the buttons while the graph is fitted. */
export function fittedArea({ bounds }: GraphLayout, frame: Size): Box {
  const { x, y, zoom } = fitViewport(bounds, frame)
  return {
    x: -x / zoom,
    y: -y / zoom,
    width: frame.width / zoom,
    height: (roomIn(frame).height + 2 * PADDING.side) / zoom,
  }
}

/** The height of a frame of this width that the graph fills without being enlarged. */
export const naturalHeight = ({ bounds }: GraphLayout, width: number): number =>
  Math.ceil(bounds.height * Math.min(1, roomIn({ width, height: 0 }).width / bounds.width)) +
  PADDING.side +
  PADDING.bottom

export const zoomRange = (layout: GraphLayout, frame: Size): { readonly min: number; readonly max: number } => ({
  min: fitViewport(layout.bounds, frame).zoom / ZOOM_STEP,
  max: (fullResolution(layout) + 1) * getTextScale(),
})

export function isInView(box: Box, { x, y, zoom }: Viewport, frame: Size): boolean {
  const left = x + box.x * zoom
  const top = y + box.y * zoom
  return left >= 0 && top >= 0 && left + box.width * zoom <= frame.width && top + box.height * zoom <= frame.height
}

/** Zooms about the centre of the frame. A graph that then fits is centred. */
export function zoomBy(viewport: Viewport, factor: number, layout: GraphLayout, frame: Size): Viewport {
  const { min, max } = zoomRange(layout, frame)
  const zoom = clamp(viewport.zoom * factor, min, max)
  if (zoom <= fitViewport(layout.bounds, frame).zoom * 1.001) return centreOn(layout.bounds, zoom, frame)
  const along = (offset: number, length: number): number => length / 2 - ((length / 2 - offset) * zoom) / viewport.zoom
  return { zoom, x: along(viewport.x, frame.width), y: along(viewport.y, frame.height) }
}

/** Centres a box unless it is already in view. */
export const reveal = (viewport: Viewport, box: Box, frame: Size): Viewport =>
  isInView(box, viewport, frame) ? viewport : centreOn(box, viewport.zoom, frame)

/** Centres a box, close enough that whole names can be read. */
export const approach = ({ zoom }: Viewport, box: Box, frame: Size): Viewport =>
  centreOn(box, Math.max(zoom, legibleZoom()), frame)
