import { svgElement } from '../ui/svg-element.ts'

/** Adds a fill to a cylinder, and returns the function that sets its level, from 0 to 1. */
export function addLevelFill(
  cylinder: Element,
  { x, y, width, height }: Pick<DOMRect, 'x' | 'y' | 'width' | 'height'>,
): (level: number) => void {
  const fill = svgElement('path', { class: 'd-fill' })
  cylinder.after(fill)
  // Read the lid's vertical radius from the cylinder's path, which starts that far below the top.
  const radius = Number(/,([\d.]+)/.exec(cylinder.getAttribute('d') ?? '')?.[1])
  const arc = `a${width / 2} ${radius} 0 0`
  let shown = 0
  return (level) => {
    const depth = Math.round(Math.min(1, level) * (height - 2 * radius))
    if (depth === shown) return
    shown = depth
    const outline = `M${x} ${y + height - radius}${arc} 0 ${width} 0v${-depth}${arc} 1 ${-width} 0Z`
    fill.setAttribute('d', depth > 0 ? outline : '')
  }
}
