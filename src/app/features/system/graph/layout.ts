import type { GraphData } from '../../../../labs/system/view/data.ts'
import { renderSvg } from '../../../diagram/draw.ts'
import type { Box, Density, GraphLayout, Topology } from './geometry.ts'
import { layOutGrid, loopOn } from './grid-layout.ts'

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
    edges: calls.map(({ key, from, to, breakers, note }) => [
      key,
      indexOf(from),
      indexOf(to),
      breakers !== undefined,
      note?.length ?? 0,
    ]),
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
  const label = (from: number, hasBreaker: boolean, noteLength: number): string => {
    const size = from === 0 ? { length: 5, lines: 1 } : hasBreaker ? { length: 11, lines: 3 } : { length: 9, lines: 2 }
    return placeholder(Math.max(size.length, noteLength), size.lines + Math.sign(noteLength))
  }
  return [
    `---\nconfig:\n  flowchart: { ${spacing} }\n---`,
    `flowchart ${direction}`,
    ...nodes.map(([, length], index) => `  n${index}[${node(length, index)}]`),
    ...edges.map(
      ([, from, to, hasBreaker, noteLength], index) =>
        `  n${from} e${index}@-->${detailed ? `|${label(from, hasBreaker, noteLength)}|` : ''} n${to}`,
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

/** Mermaid needs seconds for more arrows than this, and refuses more than 500. */
const MAX_ROUTED_EDGES = 130
const GRID_COLUMNS = [10, 6, 3]

/** Room above a service for a loop, and for its label in a detailed graph. */
const LOOP_MARGIN = { compact: 24, detailed: 64 }

/** Mermaid draws a loop as several edges, so a service's calls to itself are added to its layout. */
async function layOutAll({ nodes, edges }: Topology, density: Density): Promise<readonly GraphLayout[]> {
  const between = { nodes, edges: edges.filter(([, from, to]) => from !== to) }
  const loops = edges.filter(([, from, to]) => from === to)
  const layouts =
    edges.length > MAX_ROUTED_EDGES
      ? GRID_COLUMNS.map((columns) => layOutGrid(between, columns))
      : [await layOut(between, 'LR', density), await layOut(between, 'TB', density)]
  return layouts.map((layout) => {
    const drawn = loops.map(([key, from], index) => {
      const earlier = loops.slice(0, index).filter((loop) => loop[1] === from).length
      return [key, loopOn(layout.nodes.get(nodes[from]![0])!, earlier)] as const
    })
    const margin = loops.length > 0 ? LOOP_MARGIN[density] : 0
    const [left = 0, top = 0] = layout.viewBox.split(' ').map(Number)
    const height = layout.height + margin
    const viewBox = `${left} ${top - margin} ${layout.width} ${height}`
    return { ...layout, height, viewBox, edges: new Map([...layout.edges, ...drawn]) }
  })
}

const MAX_CACHED = 16
const cache = new Map<string, readonly GraphLayout[]>()

/** Lays out a topology from left to right and from top to bottom. Recent results are cached. */
export async function loadGraphLayouts(topology: Topology, density: Density): Promise<readonly GraphLayout[]> {
  const key = JSON.stringify([topology, density])
  const layouts = cache.get(key) ?? (await layOutAll(topology, density))
  cache.set(key, layouts)
  for (const oldest of [...cache.keys()].slice(0, -MAX_CACHED)) cache.delete(oldest)
  return layouts
}
