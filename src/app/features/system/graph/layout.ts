import type { GraphData } from '../../../../labs/system/view/data.ts'
import { renderSvg } from '../../../diagram/draw.ts'
import type { Size } from '../../../diagram/fit.ts'

/** `compact` omits the labels of healthy calls and most figures, so that large systems stay legible. */
export type Density = 'detailed' | 'compact'

/** A rectangle, positioned by its centre. */
export interface Box extends Size {
  readonly x: number
  readonly y: number
}

/** The geometry of a graph. Nodes and edges are keyed by scope. */
export interface GraphLayout extends Size {
  readonly density: Density
  readonly viewBox: string
  readonly nodes: ReadonlyMap<string, Box>
  readonly edges: ReadonlyMap<string, { readonly path: string; readonly label: Box }>
}

/** Everything that affects the layout. The first node stands for the clients. */
export interface Topology {
  readonly nodes: readonly (readonly [scope: string, titleLength: number])[]
  readonly edges: readonly (readonly [key: string, from: number, to: number, hasBreaker: boolean])[]
}

/** Longer names are truncated in the graph. */
const MAX_TITLE_LENGTH = 22

export const truncateTitle = (title: string): string =>
  [...title].length > MAX_TITLE_LENGTH ? `${[...title].slice(0, MAX_TITLE_LENGTH - 1).join('')}…` : title

/** The width of a title in average Latin letters. East Asian characters are about twice as wide. */
const titleLength = (title: string): number =>
  [...truncateTitle(title)].reduce(
    (sum, letter) => sum + (letter >= '\u2e80' ? 1.8 : /[A-Zmw]/.test(letter) ? 1.3 : 0.9),
    0,
  )

export function toTopology({ clients, services, calls }: GraphData): Topology {
  const nodes = [clients, ...services].map(({ scope, title }) => [scope, Math.ceil(titleLength(title))] as const)
  const indexOf = (name: string | undefined): number => 1 + services.findIndex(({ scope }) => scope === name)
  return {
    nodes,
    edges: calls.map(({ key, from, to, breakers }) => [key, indexOf(from), indexOf(to), breakers !== undefined]),
  }
}

const placeholder = (length: number, lines: number): string =>
  `"${Array.from({ length: lines }, () => 'n'.repeat(length)).join('<br/>')}"`

/** Mermaid source in which placeholders reserve the space for live text. No user text reaches Mermaid. */
function toLayoutSource({ nodes, edges }: Topology, direction: 'LR' | 'TB', density: Density): string {
  const detailed = density === 'detailed'
  const spacing = detailed
    ? `rankSpacing: ${direction === 'LR' ? 40 : 36}, nodeSpacing: 20, padding: 7`
    : 'rankSpacing: 36, nodeSpacing: 10, padding: 3'
  const node = (length: number, index: number): string => {
    if (!detailed) return placeholder(Math.max(length, 9), 2)
    return index === 0
      ? placeholder(8, 2)
      : direction === 'LR'
        ? placeholder(Math.max(length, 9), 5)
        : placeholder(Math.max(length, 12), 4)
  }
  const label = (from: number, hasBreaker: boolean): string =>
    from === 0 ? placeholder(5, 1) : hasBreaker ? placeholder(11, 3) : placeholder(9, 2)
  return [
    `---\nconfig:\n  flowchart: { ${spacing} }\n---`,
    `flowchart ${direction}`,
    ...nodes.map(([, length], index) => `  n${index}[${node(length, index)}]`),
    ...edges.map(
      ([, from, to, hasBreaker], index) =>
        `  n${from} e${index}@-->${detailed ? `|${label(from, hasBreaker)}|` : ''} n${to}`,
    ),
  ].join('\n')
}

function find<E extends Element>(parent: ParentNode, selector: string): E {
  const element = parent.querySelector<E>(selector)
  if (!element) throw new Error(`Mermaid’s drawing has no element that matches ${selector}.`)
  return element
}

/** Reads the position of a translated group and the size of the rectangle in it. */
function boxOf(group: Element): Box {
  const [x = 0, y = 0] = (group.getAttribute('transform')?.match(/-?[\d.]+/g) ?? []).map(Number)
  const rect = find(group, 'rect[width]')
  return { x, y, width: Number(rect.getAttribute('width')), height: Number(rect.getAttribute('height')) }
}

function midpointOf(line: SVGPathElement): Box {
  const { x, y } = line.getPointAtLength(line.getTotalLength() / 2)
  return { x, y, width: 0, height: 0 }
}

/** The badge that names a fault hangs below its service. */
const FAULT_BADGE_OVERHANG = 14

async function layOut(topology: Topology, direction: 'LR' | 'TB', density: Density): Promise<GraphLayout> {
  const source = toLayoutSource(topology, direction, density)
  const { svg, width, height } = await renderSvg(source, 'dagre', direction === 'LR' ? 'wide' : 'tall')
  const drawing = new DOMParser().parseFromString(svg, 'image/svg+xml')
  const nodes = topology.nodes.map(
    ([scope], index) => [scope, boxOf(find(drawing, `g.node[data-drawn^="flowchart-n${index}-"]`))] as const,
  )
  const edges = topology.edges.map(([key], index) => {
    const line = find<SVGPathElement>(drawing, `[data-et="edge"][data-id="e${index}"]`)
    const label = density === 'detailed' && find(drawing, `g.label[data-id="e${index}"]`).parentElement
    return [key, { path: line.getAttribute('d') ?? '', label: label ? boxOf(label) : midpointOf(line) }] as const
  })
  const [left, top] = drawing.documentElement.getAttribute('viewBox')?.split(' ') ?? [0, 0]
  const fullHeight = height + (density === 'detailed' ? FAULT_BADGE_OVERHANG : 0)
  const viewBox = `${left} ${top} ${width} ${fullHeight}`
  return { width, height: fullHeight, density, viewBox, nodes: new Map(nodes), edges: new Map(edges) }
}

const MAX_CACHED = 16
const cache = new Map<string, readonly GraphLayout[]>()

/** Lays out a topology from left to right and from top to bottom. Recent results are cached. */
export async function loadGraphLayouts(topology: Topology, density: Density): Promise<readonly GraphLayout[]> {
  const key = JSON.stringify([topology, density])
  const layouts = cache.get(key) ?? [await layOut(topology, 'LR', density), await layOut(topology, 'TB', density)]
  cache.set(key, layouts)
  for (const oldest of [...cache.keys()].slice(0, -MAX_CACHED)) cache.delete(oldest)
  return layouts
}
