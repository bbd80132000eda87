import type { Viewport } from '@xyflow/react'
import type { Size } from '../../../diagram/fit.ts'
import { type Box, CARD, type GraphLayout, LEGIBLE_ZOOM, PADDING, TILE_HEIGHT, zoomToContain } from './geometry.ts'

const MAX_FITTED_ZOOM = 1.25
export const ZOOM_STEP = 1.9

/**
 * Nodes keep their place at every zoom, and their content is drawn at one of these numbers of units per layout pixel.
 * So a card has room only for its name and status at a distance, and a tile has room for a card from close up.
 */
const resolutionsOf = ({ density }: GraphLayout): readonly number[] =>
  density === 'compact' ? [1, 1.75, CARD.height / TILE_HEIGHT] : [0.65, 1]

/** The highest resolution at which text is legible. */
export function resolutionAt(layout: GraphLayout, zoom: number): number {
  const resolutions = resolutionsOf(layout)
  return resolutions.findLast((resolution) => zoom >= resolution * LEGIBLE_ZOOM) ?? resolutions[0]!
}

export function zoomRange(layout: GraphLayout): { readonly min: number; readonly max: number } {
  const resolutions = resolutionsOf(layout)
  return { min: resolutions[0]! * LEGIBLE_ZOOM, max: resolutions.at(-1)! + 1 }
}

/** Centres a drawing that is smaller than the frame, and otherwise keeps the frame inside it. */
function constrain({ x, y, zoom }: Viewport, layout: Size, frame: Size): Viewport {
  const along = (offset: number, spare: number): number =>
    spare >= 0 ? spare / 2 : Math.max(spare, Math.min(0, offset))
  return { zoom, x: along(x, frame.width - layout.width * zoom), y: along(y, frame.height - layout.height * zoom) }
}

/** Shows the whole graph, or its beginning if the whole would not be legible. */
export function fitViewport(layout: GraphLayout, frame: Size): Viewport {
  const zoom = Math.max(LEGIBLE_ZOOM, Math.min(MAX_FITTED_ZOOM, zoomToContain(layout, frame)))
  return constrain({ x: 0, y: 0, zoom }, layout, frame)
}

export const overflows = ({ zoom }: Viewport, layout: Size, frame: Size): boolean =>
  layout.width * zoom > frame.width + 1 || layout.height * zoom > frame.height + 1

/** Zooms about the centre of the frame. */
export function zoomBy(viewport: Viewport, factor: number, layout: GraphLayout, frame: Size): Viewport {
  const { min, max } = zoomRange(layout)
  const zoom = Math.max(min, Math.min(max, viewport.zoom * factor))
  const along = (offset: number, length: number): number => length / 2 - ((length / 2 - offset) * zoom) / viewport.zoom
  return constrain({ zoom, x: along(viewport.x, frame.width), y: along(viewport.y, frame.height) }, layout, frame)
}

/** Centres a box unless it is already in view. */
export function reveal(viewport: Viewport, box: Box, layout: Size, frame: Size): Viewport {
  const { zoom } = viewport
  const left = viewport.x + box.x * zoom
  const top = viewport.y + box.y * zoom
  const right = left + box.width * zoom
  const bottom = top + box.height * zoom
  if (left >= 0 && top >= 0 && right <= frame.width && bottom <= frame.height - PADDING.bottom * LEGIBLE_ZOOM)
    return viewport
  const x = viewport.x + (frame.width - left - right) / 2
  return constrain({ zoom, x, y: viewport.y + (frame.height - top - bottom) / 2 }, layout, frame)
}
