import type { Tone } from '../../machine/part.ts'
import { svgElement } from '../ui/svg-element.ts'

/** Creates a status icon, 14 units wide and centred on the origin. Returns undefined for the `plain` status. */
export function createStatusIcon(tone: Tone): SVGGElement | undefined {
  const shape = shapes[tone]?.()
  return shape && svgElement('g', { class: 'd-mark' }, ...shape)
}

/** Returns the class that gives an element its tone. */
export const findToneClass = ({ classList }: Element): string | undefined =>
  [...classList].find((name) => name.startsWith('d-tone-'))

/** Changes a node's colour, and its status icon if it has one. */
export function setNodeTone(node: Element, tone: Tone): void {
  const shown = findToneClass(node)
  if (!shown || shown === `d-tone-${tone}`) return
  node.classList.replace(shown, `d-tone-${tone}`)
  node.querySelector(':scope > .d-mark')?.replaceChildren(...(shapes[tone]?.() ?? []))
}

const square = () => [
  svgElement('rect', { class: 'd-mark-fill', x: -6.5, y: -6.5, width: 13, height: 13, rx: 2 }),
  svgElement('path', { class: 'd-mark-cross', d: 'M-3-3 3 3M3-3-3 3' }),
]

const shapes: Readonly<Record<Tone, (() => SVGElement[]) | undefined>> = {
  fine: () => [svgElement('circle', { class: 'd-mark-fill', r: 6 })],
  caution: () => [svgElement('path', { class: 'd-mark-fill', d: 'M0-6.5 7 6H-7Z' })],
  failed: square,
  refused: square,
  idle: () => [svgElement('circle', { class: 'd-mark-line', r: 5 })],
  suspect: () => [svgElement('path', { class: 'd-mark-fill', d: 'M0-7 7 0 0 7-7 0Z' })],
  plain: undefined,
}
