import { useEffect } from 'react'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { DiagramFrame } from './diagram-frame.ts'
import type { DiagramProps } from './diagram-props.ts'
import type { MountedDiagram } from './mount.ts'
import { getEdgeEndpoints } from './topology.ts'

/** Automatic scrolling stops once the user has scrolled this many pixels past the bottom of the drawing. */
const SLACK = 16
/** Space between a revealed state and the edge of the frame, in pixels. */
const MARGIN = 12

/** A flowchart has no active state, so the end of a step's path takes its place. */
function findStepOutcome(
  { graphics }: MountedDiagram,
  definition: DiagramDefinition,
  { step }: DiagramFrame,
): Element | undefined {
  const key = step?.arrows.at(-1)?.key
  if (definition.kind !== 'flow' || key === undefined || !graphics.edges.has(key)) return undefined
  return graphics.nodes.get(getEdgeEndpoints(definition, key).to)?.group
}

/**
 * Keeps the active state visible in a frame that is too short for a legible diagram, such as a small embed. It scrolls
 * only the ancestor marked `data-follows-state`, because `scrollIntoView` would also scroll the host page.
 */
export function useScrollToActiveState(
  mounted: MountedDiagram | undefined,
  definition: DiagramDefinition,
  subscribe: DiagramProps['subscribe'],
): void {
  useEffect(() => {
    const drawing = mounted?.graphics.svg
    const scroller = drawing?.closest('[data-follows-state]')
    if (!mounted || !drawing || !scroller) return undefined
    let followed: Element | undefined
    let occupied: readonly Element[] = []
    const reveal = (): void => {
      const frame = scroller.getBoundingClientRect()
      const state = followed?.getBoundingClientRect()
      if (!state || (state.top >= frame.top && state.bottom <= frame.bottom)) return
      scroller.scrollTop +=
        state.top < frame.top ? state.top - frame.top - MARGIN : state.bottom - frame.bottom + MARGIN
    }
    const unsubscribe = subscribe((frame) => {
      // A population is in several states, so the frame follows the one that was entered last.
      const before = occupied
      occupied = [...drawing.querySelectorAll('.d-population .d-occupied')]
      const entered = occupied.find((state) => !before.includes(state)) ?? occupied.find((state) => state === followed)
      const active =
        findStepOutcome(mounted, definition, frame) ?? drawing.querySelector('.d-current') ?? entered ?? occupied[0]
      if (active === followed) return
      followed = active
      const hasScrolledPast = drawing.getBoundingClientRect().bottom < scroller.getBoundingClientRect().bottom - SLACK
      if (!hasScrolledPast) reveal()
    })
    const observer = new ResizeObserver(() => {
      scroller.scrollTop = 0
      reveal()
    })
    observer.observe(drawing.parentElement ?? drawing)
    observer.observe(scroller)
    return () => {
      unsubscribe()
      observer.disconnect()
    }
  }, [mounted, definition, subscribe])
}
