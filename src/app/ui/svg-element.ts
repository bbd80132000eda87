const namespace = 'http://www.w3.org/2000/svg'

type Attributes = Readonly<Record<string, string | number>>

export function svgElement<K extends keyof SVGElementTagNameMap>(
  name: K,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): SVGElementTagNameMap[K] {
  const element = document.createElementNS(namespace, name)
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, String(value))
  element.append(...children)
  return element
}

/** Line height at the diagram's 16 px font size. */
export const lineHeight = 18

/** Fills a text element with lines centred vertically on `y`. The stylesheet sets the horizontal anchor. */
export function setTextLines(text: SVGTextElement, lines: readonly string[], x: number, y: number): void {
  const first = y - ((lines.length - 1) * lineHeight) / 2
  // Replacing a row would make the browser match its styles and lay it out again.
  while (text.childNodes.length > lines.length) text.lastChild?.remove()
  for (const [index, line] of lines.entries()) {
    const row = text.children[index] ?? text.appendChild(svgElement('tspan', {}, ''))
    for (const [name, value] of Object.entries({ x, y: first + index * lineHeight }))
      if (row.getAttribute(name) !== String(value)) row.setAttribute(name, String(value))
    if (row.firstChild && row.textContent !== line) row.firstChild.nodeValue = line
  }
}

/** Moves an element within its parent. */
export function translateElement(element: SVGElement, x: number, y: number, scale = ''): void {
  element.setAttribute('transform', `translate(${roundToTenth(x)} ${roundToTenth(y)})${scale}`)
}

/** Rounds to a tenth of a pixel. */
export const roundToTenth = (value: number): number => Math.round(value * 10) / 10
