import { useEffect, useState } from 'react'
import type { GraphData } from '../../../../labs/system/view/data.ts'
import { chooseLayout, fitScale, requiredHeights, type Size } from '../../../diagram/fit.ts'
import type { Density, GraphLayout, Topology } from './geometry.ts'
import { loadGraphLayouts, toTopology } from './layout.ts'

/** The scale at which the smallest text of the detailed graph, 14.5 drawing units, is 11 px tall. */
const MIN_DETAILED_SCALE = 11 / 14.5
/** The detailed layout of a larger system would not fit any window, so it is not computed. */
const MAX_DETAILED_NODES = 16
/** On a page that scrolls, a taller graph scrolls in its own area. */
const MAX_NATURAL_HEIGHT = 640

/** Returns the layouts of a topology, or those of the previous topology until they are ready. */
function useLayouts(topology: string | undefined, density: Density): readonly GraphLayout[] | undefined {
  const [layouts, setLayouts] = useState<readonly GraphLayout[]>()
  useEffect(() => {
    if (topology === undefined) return setLayouts(undefined)
    let isCancelled = false
    loadGraphLayouts(JSON.parse(topology) as Topology, density).then(
      (loaded) => isCancelled || setLayouts(loaded),
      // Throwing from an updater passes the error to the nearest error boundary.
      (error: unknown) =>
        isCancelled ||
        setLayouts(() => {
          throw error
        }),
    )
    return () => {
      isCancelled = true
    }
  }, [topology, density])
  return layouts
}

/** Chooses the most detailed layout that is legible in the viewport. Without a height, it also chooses one. */
export function useGraphLayout(
  data: GraphData | undefined,
  width: number,
  height: number | undefined,
): { readonly layout: GraphLayout | undefined; readonly height: number | undefined } {
  const topology = data && JSON.stringify(toTopology(data))
  const isLarge = (data?.services.length ?? 0) >= MAX_DETAILED_NODES
  const viewportFor = (layouts: readonly GraphLayout[]): Size => ({
    width,
    height: height ?? Math.min(MAX_NATURAL_HEIGHT, requiredHeights(layouts, width).preferred),
  })
  const detailed = useLayouts(isLarge ? undefined : topology, 'detailed')
  // The first legible layout wins, even if another is larger, so that selecting a part rarely rearranges the graph.
  const legible = detailed?.find((layout) => fitScale(layout, viewportFor(detailed)) >= MIN_DETAILED_SCALE)
  const fits = detailed && legible !== undefined
  const compact = useLayouts(width > 0 && (isLarge || fits === false) ? topology : undefined, 'compact')
  const layouts = fits ? detailed : (compact ?? detailed)
  if (!layouts || width === 0) return { layout: undefined, height }
  const viewport = viewportFor(layouts)
  return { layout: legible ?? chooseLayout(layouts, viewport, true), height: viewport.height }
}
