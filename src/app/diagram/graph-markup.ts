import { roundToTenth, svgElement } from '../ui/svg-element.ts'
import type { Size } from './fit.ts'

/** Unstyled SVG markup and its size in drawing units. */
export interface RenderedSvg extends Size {
  readonly svg: string
}

export type Point = Pick<DOMRectReadOnly, 'x' | 'y'>
export type Outline = 'box' | 'pill' | 'hexagon' | 'cylinder' | 'dot'

/** A node or a group, by its id in the Mermaid source. `x` and `y` are its centre. */
export interface PlacedBox extends Point, Size {
  readonly id: string
}

export interface PlacedEdge {
  readonly id: string
  /** SVG path data. */
  readonly path: string
  /** The centre of the label. */
  readonly label?: Point | undefined
  /** The centre of a guard's live value, relative to the label. */
  readonly valueAt?: Point | undefined
}

/** The geometry of a state machine or a flowchart. */
export interface GraphGeometry {
  /** `x` and `y` are its top left corner. */
  readonly viewBox: Point & Size
  readonly groups: readonly PlacedBox[]
  readonly nodes: readonly (PlacedBox & { readonly outline: Outline })[]
  readonly edges: readonly PlacedEdge[]
}

/** The distance in drawing units between the end of a flowchart's edge and its node, which the arrowhead fills. */
export const FLOWCHART_GAP = 4

/** The vertical radius of a cylinder's lid. */
export const lidRadius = (width: number): number => width / 2 / (2.5 + width / 50)

export const formatPoint = ({ x, y }: Point): string => `${roundToTenth(x)},${roundToTenth(y)}`

/** Creates an SVG element whose numeric attributes are rounded to one decimal. */
export const roundedElement: typeof svgElement = (name, attributes = {}, ...children) => {
  const entries = Object.entries(attributes).map(([key, value]) => [
    key,
    typeof value === 'number' ? roundToTenth(value) : value,
  ])
  return svgElement(name, Object.fromEntries(entries), ...children)
}

export function serializeSvg(viewBox: Point & Size, children: readonly SVGElement[]): RenderedSvg {
  const [x, y, width = 0, height = 0] = [viewBox.x, viewBox.y, viewBox.width, viewBox.height].map(roundToTenth)
  const element = svgElement('svg', { viewBox: `${x} ${y} ${width} ${height}` }, ...children)
  return { width: Math.ceil(width), height: Math.ceil(height), svg: new XMLSerializer().serializeToString(element) }
}

const moveTo = (point: Point): { transform: string } => ({ transform: `translate(${formatPoint(point)})` })

const writeRect = ({ x, y }: Point, { width, height }: Size): SVGElement =>
  roundedElement('rect', { x: x - width / 2, y: y - height / 2, width, height })

function writeHexagon({ width, height }: Size): SVGElement {
  const tip = width / 2
  const corner = tip - height / 4
  const half = [
    { x: -corner, y: height / 2 },
    { x: corner, y: height / 2 },
    { x: tip, y: 0 },
  ]
  const points = [...half, ...half.map(({ x, y }) => ({ x: -x, y: -y }))]
  return svgElement('polygon', { points: points.map(formatPoint).join(' ') })
}

/** Draws a cylinder node. `level-fill.ts` relies on its path starting at the left end of the lid. */
function writeCylinder({ width, height }: Size): SVGElement {
  const lid = lidRadius(width)
  const side = roundToTenth(height - 2 * lid)
  const arc = (x: number): string => `a${formatPoint({ x: width / 2, y: lid })} 0,0,0 ${formatPoint({ x, y: 0 })}`
  const d = `M${formatPoint({ x: 0, y: lid })} ${arc(width)} ${arc(-width)} l0,${side} ${arc(width)} l0,${-side}`
  return svgElement('path', { d, ...moveTo({ x: -width / 2, y: -height / 2 }) })
}

function writeShape(outline: Outline, size: Size): SVGElement {
  if (outline === 'dot') return roundedElement('circle', { class: 'state-start', r: size.width / 2 })
  if (outline === 'hexagon') return writeHexagon(size)
  return outline === 'cylinder' ? writeCylinder(size) : writeRect({ x: 0, y: 0 }, size)
}

function writeLabel({ id, label, valueAt }: PlacedEdge): SVGElement[] {
  const attributes = { class: 'label', 'data-id': id, ...(valueAt && { 'data-value-at': formatPoint(valueAt) }) }
  return label ? [svgElement('g', moveTo(label), svgElement('g', attributes))] : []
}

/** Writes a graph as bare SVG shapes for `parts.ts` to read. The page adds the text, styles and arrowheads. */
export function writeGraph({ viewBox, groups, nodes, edges }: GraphGeometry): RenderedSvg {
  const layers = [
    groups.map((group) => svgElement('g', { class: 'cluster', 'data-id': group.id }, writeRect(group, group))),
    nodes.map((node) =>
      svgElement('g', { class: 'node', 'data-id': node.id, ...moveTo(node) }, writeShape(node.outline, node)),
    ),
    edges.map(({ id, path }) => svgElement('path', { 'data-et': 'edge', 'data-id': id, d: path })),
    edges.flatMap(writeLabel),
  ]
  return serializeSvg(viewBox, [svgElement('g', {}, ...layers.map((layer) => svgElement('g', {}, ...layer)))])
}
