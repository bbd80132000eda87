/** SVG elements to strip, because the page supplies its own styles, arrowheads and label text. */
const REMOVED_ELEMENTS =
  'style, defs, marker, script, title, desc, linearGradient, .node > .label, .node text, .edgeLabel text'

/** Attributes to strip from the elements that match a selector, because the page replaces them or never reads them. */
const UNUSED_ATTRIBUTES: Readonly<Record<string, readonly string[]>> = {
  '.node > rect': ['class', 'rx', 'ry'],
  '[data-et="edge"]': ['data-drawn'],
  'rect.background': ['x', 'y'],
}

/** Attributes whose numbers can be rounded. */
const lengths = new Set([
  'viewBox',
  'transform',
  'points',
  'x',
  'y',
  'x1',
  'y1',
  'x2',
  'y2',
  'cx',
  'cy',
  'r',
  'rx',
  'ry',
  'width',
  'height',
])

const ALLOWED_ATTRIBUTES = new Set([
  ...lengths,
  'xmlns',
  'class',
  'd',
  'dy',
  'text-anchor',
  'data-et',
  'data-id',
  'data-drawn',
  'data-value-at',
])

/** Classes that `parts.ts` and the style sheet depend on. */
const classes = new Set([
  'root',
  'node',
  'statediagram-cluster',
  'cluster',
  'cluster-label',
  'outer',
  'inner',
  'edgeLabel',
  'label',
  'background',
  'basic',
  'label-container',
  'state-start',
  'state-end',
  'actor',
  'actor-line',
  'messageText',
  'loopLine',
  'labelBox',
  'labelText',
  'loopText',
  'sectionTitle',
])

/**
 * Reduces an SVG to its geometry, rounded to one decimal. Ids become `data-drawn` attributes, because they would be
 * duplicated if a page showed the same diagram twice.
 */
export function minifySvg(svg: SVGElement): void {
  const prefix = `${svg.id}-`
  for (const element of svg.querySelectorAll(REMOVED_ELEMENTS)) element.remove()
  for (const element of [svg, ...svg.querySelectorAll('*')]) {
    if (element.id.startsWith(prefix)) element.setAttribute('data-drawn', element.id.slice(prefix.length))
    const cached = [...element.classList].filter((name) => classes.has(name))
    element.setAttribute('class', cached.join(' '))
    for (const { name, value } of [...element.attributes]) {
      if (!ALLOWED_ATTRIBUTES.has(name) || value === '' || (element === svg && /^(width|height|class)$/.test(name))) {
        element.removeAttribute(name)
      } else if (lengths.has(name) || name === 'd') {
        element.setAttribute(
          name,
          value.replace(numbers, (digits) => tenth(Number(digits))),
        )
      }
    }
  }
  for (const [selector, names] of Object.entries(UNUSED_ATTRIBUTES))
    for (const element of svg.querySelectorAll(selector)) for (const name of names) element.removeAttribute(name)
}

const numbers = /-?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/g

const tenth = (value: number): string => String(Math.round(value * 10) / 10)
