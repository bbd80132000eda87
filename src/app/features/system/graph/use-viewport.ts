import type { Viewport } from '@xyflow/react'
import { useMemo, useState } from 'react'
import type { Size } from '../../../diagram/fit.ts'
import type { Box, GraphLayout } from './geometry.ts'
import { fitViewport, reveal, ZOOM_STEP, zoomBy } from './viewport.ts'

export interface GraphViewport {
  readonly viewport: Viewport
  readonly move: (viewport: Viewport) => void
  readonly show: (box: Box) => void
  readonly zoomIn: () => void
  readonly zoomOut: () => void
  readonly fit: () => void
}

/** Fits the graph, with `focus` in view. The user's panning and zooming last until the layout changes. */
export function useViewport(layout: GraphLayout, frame: Size, focus: Box | undefined): GraphViewport {
  const [moved, setMoved] = useState<{ readonly layout: GraphLayout; readonly viewport: Viewport }>()
  const { width, height } = frame
  const fitted = useMemo(() => {
    const whole = fitViewport(layout, { width, height })
    return focus ? reveal(whole, focus, layout, { width, height }) : whole
  }, [layout, width, height, focus])
  const viewport = moved?.layout === layout ? moved.viewport : fitted
  const move = (next: Viewport): void => {
    if (next.x !== viewport.x || next.y !== viewport.y || next.zoom !== viewport.zoom)
      setMoved({ layout, viewport: next })
  }
  return {
    viewport,
    move,
    show: (box) => move(reveal(viewport, box, layout, frame)),
    zoomIn: () => {
      const closer = zoomBy(viewport, ZOOM_STEP, layout, frame)
      move(focus && viewport === fitted ? reveal(closer, focus, layout, frame) : closer)
    },
    zoomOut: () => move(zoomBy(viewport, 1 / ZOOM_STEP, layout, frame)),
    fit: () => setMoved(undefined),
  }
}
