import { svgElement } from '../../../../ui/svg-element.ts'

/** Calls `read` with the whole graph as one SVG element, which is in the document only during the call. */
export function readGraphAsSvg<T>(canvas: HTMLElement, read: (svg: SVGSVGElement) => T): T {
  const svg = svgElement('svg', { viewBox: canvas.dataset['bounds'] ?? '' })
  svg.append(...[...canvas.querySelectorAll('.graph-call, .graph-picture')].map((part) => part.cloneNode(true)))
  canvas.append(svg)
  try {
    return read(svg)
  } finally {
    svg.remove()
  }
}
