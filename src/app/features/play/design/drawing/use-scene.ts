import { type RefObject, useLayoutEffect, useState } from 'react'
import type { DesignParts } from '../../../../../contract/design/design-parts.ts'
import { DESIGN } from '../../../../../contract/design/design-slot.ts'
import type { DiagramTarget } from '../../../../diagram/interaction.ts'
import type { Element } from './drafts.ts'
import type { Box, Scene, SceneArrow } from './geometry.ts'

/** Drawing units between the sampled points of an arrow. */
const SAMPLE_STEP = 4

const keyOf = (part: string | undefined): string | undefined => part?.slice(DESIGN.length + 1)

/** Returns the element of the design that a part of the drawing shows. */
export function toElement(parts: DesignParts, { kind, key }: Pick<DiagramTarget, 'kind' | 'key'>): Element | undefined {
  const index = kind === 'part' ? parts.arrows.findIndex(({ part }) => keyOf(part) === key) : -1
  const node = kind === 'state' ? parts.nodes.find((each) => each.key === key) : undefined
  return node ? { kind: 'node', name: node.name } : index < 0 ? undefined : { kind: 'arrow', index }
}

/** Returns the part of the drawing that takes the focus for an element, or else the diagram's tab stop. */
export function findFocusable(
  canvas: HTMLElement,
  parts: DesignParts,
  element: Element | undefined,
): SVGElement | null {
  const selector =
    element?.kind === 'arrow'
      ? `[data-part="${keyOf(parts.arrows[element.index]?.part)}"]`
      : `[data-state="${parts.nodes.find(({ name }) => name === element?.name)?.key}"]`
  return canvas.querySelector(`${selector}[tabindex]`) ?? canvas.querySelector('.d-drawing [tabindex="0"]')
}

function measureScene(canvas: HTMLElement, parts: DesignParts): Scene {
  const origin = canvas.getBoundingClientRect()
  const measure = (selector: string): Box | undefined => {
    const box = canvas.querySelector(selector)?.getBoundingClientRect()
    return box && { x: box.x - origin.x, y: box.y - origin.y, width: box.width, height: box.height }
  }
  const nodes = parts.nodes.flatMap(({ key, kind, name }) => {
    const box = measure(`[data-state="${key}"] > .d-shape`)
    return box ? { name, box, isComposite: kind === 'composite' } : []
  })
  const arrows = parts.arrows.flatMap(({ part }, index): readonly SceneArrow[] => {
    const line = canvas.querySelector<SVGPathElement>(`[data-part="${keyOf(part)}"] > .d-line`)
    const matrix = line?.getScreenCTM()
    if (!line || !matrix) return []
    const length = line.getTotalLength()
    const steps = Math.max(1, Math.round(length / SAMPLE_STEP))
    const points = Array.from({ length: steps + 1 }, (_, step) => {
      const { x, y } = line.getPointAtLength((length * step) / steps).matrixTransform(matrix)
      return { x: x - origin.x, y: y - origin.y }
    })
    return [{ index, points, label: measure(`[data-part="${keyOf(part)}"] > .d-patch`) }]
  })
  return { bounds: { x: 0, y: 0, width: origin.width, height: origin.height }, nodes, arrows }
}

/**
 * Measures the drawing of `parts`, and again whenever it is zoomed, panned or resized. `drawn` changes each time that
 * the drawing is replaced, and is undefined while it shows something else.
 */
export function useScene(
  canvas: RefObject<HTMLElement | null>,
  parts: DesignParts | undefined,
  drawn: object | undefined,
): Scene | undefined {
  const [measured, setMeasured] = useState<{ readonly scene: Scene; readonly drawn: object }>()
  useLayoutEffect(() => {
    const root = canvas.current
    const svg = root?.querySelector('.d-drawing')
    if (!root || !svg || !parts || !drawn) return undefined
    const update = (): void => setMeasured({ scene: measureScene(root, parts), drawn })
    const observer = new MutationObserver(update)
    observer.observe(svg, { attributeFilter: ['style'] })
    update()
    return () => observer.disconnect()
  }, [canvas, parts, drawn])
  return parts && measured?.drawn === drawn ? measured?.scene : undefined
}
