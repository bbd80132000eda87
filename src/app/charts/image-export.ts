import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url'
import { svgElement } from '../ui/svg-element.ts'

/** Computed styles that are copied into an exported SVG. */
const COPIED_STYLES = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'paint-order',
  'text-anchor',
  'font-size',
  'font-weight',
  'font-family',
  'font-variant-numeric',
  'stroke-opacity',
  'dominant-baseline',
  'visibility',
]

/** Padding around an exported diagram, in pixels. */
const MARGIN = 16
/** Size of a legend entry below an exported diagram, in pixels. */
const ENTRY = { width: 170, height: 22 }

/** Converts a rendered element to a self-contained SVG. Text stays text. */
export function elementToSvg(root: HTMLElement): Promise<string> {
  // Positions are measured on the page, but computed styles do not include its zoom.
  root.style.setProperty('--text-scale', '1')
  const box = root.getBoundingClientRect()
  const parts = layers(root).flatMap((child) => (child instanceof Text ? textsAt(child, box) : drawingAt(child, box)))
  root.style.removeProperty('--text-scale')
  return svgText(box, parts)
}

/** Exports a whole diagram at its natural size, regardless of zoom, with `legend` below it. */
export function diagramToSvg(svg: SVGSVGElement, legend: readonly string[]): Promise<string> {
  const { x, y, width, height } = svg.viewBox.baseVal
  const group = svgElement('g', { transform: `translate(${MARGIN - x} ${MARGIN - y})` })
  // Label backgrounds must match the exported background rather than the page's.
  svg.style.setProperty('--ground', 'var(--bg)')
  group.append(...styled(svg).childNodes)
  svg.style.removeProperty('--ground')
  const columns = Math.max(1, Math.floor(width / ENTRY.width))
  const { color, fontFamily } = getComputedStyle(document.body)
  const entries = legend.map((entry, position) => {
    const text = svgElement('text', {
      x: MARGIN + (position % columns) * ENTRY.width,
      y: MARGIN + height + (Math.floor(position / columns) + 1) * ENTRY.height,
      fill: color,
      'font-family': fontFamily,
      'font-size': 13,
    })
    text.textContent = entry
    return text
  })
  const below = Math.ceil(legend.length / columns) * ENTRY.height
  return svgText({ width: width + 2 * MARGIN, height: height + below + 2 * MARGIN }, [group, ...entries])
}

async function svgText(size: Pick<DOMRect, 'width' | 'height'>, parts: readonly SVGElement[]): Promise<string> {
  const width = Math.ceil(size.width)
  const height = Math.ceil(size.height)
  const image = svgElement('svg', { width, height, viewBox: `0 0 ${width} ${height}` })
  const ground = svgElement('rect', { width, height, fill: getComputedStyle(document.body).backgroundColor })
  const hatches = document.getElementById('hatches')
  if (hatches instanceof SVGSVGElement) image.append(styled(hatches).querySelector('defs') ?? '')
  const style = svgElement('style')
  // If the font cannot be embedded, the viewer's fallback font is used.
  style.textContent = await fontFace().catch(() => '')
  image.append(ground, ...parts, style)
  return new XMLSerializer().serializeToString(image)
}

async function fontFace(): Promise<string> {
  const bytes = new Uint8Array(await (await fetch(inter)).arrayBuffer())
  const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
  return `@font-face{font-family:"Inter Variable";font-weight:100 900;src:url(data:font/woff2;base64,${data})}`
}

/** SVG elements and text nodes in document order. */
function layers(root: HTMLElement): readonly (SVGSVGElement | Text)[] {
  const found: (SVGSVGElement | Text)[] = []
  const walk = (node: Node): void => {
    if (node instanceof HTMLElement && node.dataset['picture'] === 'out') return
    if (node instanceof SVGSVGElement || node instanceof Text) found.push(node)
    else for (const child of node.childNodes) walk(child)
  }
  walk(root)
  return found
}

/** Copies an SVG element with the position and clipping that it has on the page. */
function drawingAt(svg: SVGSVGElement, box: DOMRect): SVGElement {
  const { left, top, width, height } = svg.getBoundingClientRect()
  const copy = styled(svg)
  const group = svgElement('g')
  const clip = svg.closest('.chart-clip')?.getBoundingClientRect()
  const frame = clip ?? { left, top, width, height }
  const inner = svgElement('svg', {
    x: frame.left - box.left,
    y: frame.top - box.top,
    width: frame.width,
    height: frame.height,
    overflow: clip ? 'hidden' : 'visible',
  })
  group.setAttribute('transform', `translate(${left - frame.left} ${top - frame.top})`)
  const view = svg.getAttribute('viewBox')?.split(/\s+/).map(Number)
  if (view?.[2] && view[2] !== width)
    group.setAttribute('transform', `${group.getAttribute('transform')} scale(${width / view[2]})`)
  group.append(...copy.childNodes)
  inner.append(group)
  return inner
}

/** Clones an SVG with its computed styles inlined as attributes. */
function styled(svg: SVGSVGElement): SVGSVGElement {
  const copy = svg.cloneNode(true) as SVGSVGElement
  const originals = svg.querySelectorAll('*')
  copy.querySelectorAll('*').forEach((element, i) => {
    const original = originals[i]
    if (!original || (element.closest('defs') !== null && original.tagName === 'clipPath')) return
    const style = getComputedStyle(original)
    if (style.display === 'none' && !element.closest('defs, marker')) element.remove()
    for (const name of ['class', 'style', 'tabindex', 'role']) element.removeAttribute(name)
    if (original instanceof SVGCircleElement) element.setAttribute('r', style.getPropertyValue('r'))
    for (const name of COPIED_STYLES) {
      const value = style.getPropertyValue(name)
      if (value !== '') element.setAttribute(name, plainReference(value))
    }
    // `textLength` does not apply to multi-line text.
    if (!(original instanceof SVGTextElement) || original.querySelector('[x]')) return
    element.setAttribute('textLength', String(original.getComputedTextLength()))
    element.setAttribute('lengthAdjust', 'spacingAndGlyphs')
  })
  return copy
}

/** Rewrites `url("http://page#hatch")` to `url(#hatch)`, so that it resolves inside the exported file. */
const plainReference = (value: string): string => value.replace(/url\(["']?[^#"')]*#([^"')]+)["']?\)/g, 'url(#$1)')

/** Converts an HTML text node to SVG text at the same position. */
function textsAt(node: Text, box: DOMRect): readonly SVGElement[] {
  const parent = node.parentElement
  const content = node.data.trim()
  if (!parent || content === '') return []
  const range = document.createRange()
  range.selectNodeContents(node)
  const position = range.getBoundingClientRect()
  if (position.width === 0) return []
  const style = getComputedStyle(parent)
  const text = svgElement('text', {
    x: position.left - box.left,
    y: position.top - box.top + position.height / 2,
    dy: '0.35em',
    fill: style.color,
    'font-family': style.fontFamily,
    'font-size': style.fontSize,
    'font-weight': style.fontWeight,
    // Keeps the width the same if the viewer substitutes another font.
    textLength: position.width,
    lengthAdjust: 'spacingAndGlyphs',
  })
  text.textContent = content
  return [text]
}

/** Rasterises an SVG to a PNG at twice its size. */
export async function svgToPng(svg: string): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const { width, height } = image
  const canvas = document.createElement('canvas')
  canvas.width = width * 2
  canvas.height = height * 2
  const context = canvas.getContext('2d')
  if (!context) throw new Error('this browser does not support a 2D canvas')
  context.scale(2, 2)
  context.drawImage(image, 0, 0, width, height)
  return canvasToPng(canvas)
}

export function canvasToPng(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob(
      (blob) => (blob ? resolve(blob) : reject(new Error('the browser could not encode the PNG'))),
      'image/png',
    )
  })
}
