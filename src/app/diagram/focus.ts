// Carries the keyboard focus over to the next drawing, which replaces one when the font arrives or the layout changes.
import { useDiagramSelection } from '../state/page/diagram-selection.ts'

/** What had the focus when its drawing was removed. */
let lost: { readonly diagram: string; readonly element: Element } | undefined

export function rememberFocus(svg: SVGElement, diagram: string): void {
  const element = document.activeElement
  if (element && svg.contains(element)) lost = { diagram, element }
}

export function forgetFocus(): void {
  lost = undefined
}

const keyOf = (element: Element): string => `${element.getAttribute('data-part')} ${element.getAttribute('data-state')}`

/** Focuses the same arrow or state as before if this drawing has it, and otherwise the drawing's tab stop. */
export function restoreFocus(svg: SVGElement, diagram: string): void {
  if (!lost || document.activeElement !== document.body) return
  const { element } = lost
  const targets = diagram === lost.diagram ? [...svg.querySelectorAll<SVGElement>('[role="button"]')] : []
  const same = targets.find((target) => keyOf(target) === keyOf(element))
  const target = same ?? svg.querySelector<SVGElement>('[tabindex="0"]')
  target?.focus({ preventScroll: true })
  const { selection } = useDiagramSelection.getState()
  if (same && selection?.element === element)
    useDiagramSelection.setState({ selection: { ...selection, element: same } })
}
