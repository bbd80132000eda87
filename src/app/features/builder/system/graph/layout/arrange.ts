import type { Size } from '../../../../../diagram/fit.ts'
import { clamp, type Direction, LEGIBLE_ZOOM, type Link, type Point, type Topology } from '../geometry.ts'
import { createLayering, listForwardLinks } from './layers.ts'
import { type Cell, positionCells } from './order.ts'
import { listNodeHeights, NODE_GAP, sizeNodes } from './sizes.ts'

/**
 * The graph's area on a laptop and on a phone. A layout is made for one of these and never for the actual area, so
 * that resizing only zooms it.
 */
const FRAMES: Readonly<Record<Direction, { readonly along: number; readonly across: number }>> = {
  right: { along: 704, across: 430 },
  down: { along: 490, across: 374 },
}

/** The room for an arrow that passes through a layer. */
const LANE = 8
/** The gap after a layer grows by up to this much with the arrows that turn in it. */
const MAX_TURNING_ROOM = 28
/** The largest gaps, to which a graph spreads out if it has room. Between layers, that fits a call's label. */
const MAX_GAP = { along: { right: 104, down: 84 }, across: 100 }
/** Smaller layers are not split, because a split layer has longer arrows. */
const MIN_LAYER_LIMIT: Readonly<Record<Direction, number>> = { right: 5, down: 2 }
/** How much zoom a taller node and one layer fewer are worth. */
const WORTH = { height: 1.1, layer: 1.03 }

/** A way to divide the graph into layers, with the room that it needs. */
interface Plan {
  readonly layers: readonly (readonly string[])[]
  readonly sizes: ReadonlyMap<string, { readonly along: number; readonly across: number }>
  /** By layer: its extent along and across the flow, and the least gap after it. */
  readonly extents: readonly { readonly along: number; readonly across: number; readonly gap: number }[]
  readonly zoom: number
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

const indexLayers = (layers: Plan['layers']): ReadonlyMap<string, number> =>
  new Map(layers.flatMap((layer, index) => layer.map((id) => [id, index] as const)))

function measure(layers: Plan['layers'], sizes: Plan['sizes'], links: readonly Link[], direction: Direction): Plan {
  const layerOf = indexLayers(layers)
  const extents = layers.map((layer, index) => {
    const leaving = links.filter(({ from, to }) => layerOf.get(from)! <= index && layerOf.get(to)! > index)
    const passing = leaving.filter(({ from }) => layerOf.get(from)! < index)
    return {
      along: Math.max(...layer.map((id) => sizes.get(id)!.along)),
      across: sum(layer.map((id) => sizes.get(id)!.across + NODE_GAP.across)) + LANE * passing.length,
      gap:
        index === layers.length - 1
          ? 0
          : NODE_GAP.along + Math.min(MAX_TURNING_ROOM, 3 * Math.max(0, leaving.length - 1)),
    }
  })
  const frame = FRAMES[direction]
  const zoom = Math.min(
    LEGIBLE_ZOOM,
    frame.along / sum(extents.map(({ along, gap }) => along + gap)),
    frame.across / Math.max(...extents.map(({ across }) => across)),
  )
  return { layers, sizes, extents, zoom }
}

/** Tries each node height with each limit on a layer, and returns the plan that shows the nodes largest. */
function choosePlan(topology: Topology, links: readonly Link[], direction: Direction): Plan {
  const ids = topology.nodes.map(({ id }) => id)
  const layOut = createLayering(ids, links)
  const layerings = [layOut(Infinity)]
  const widest = Math.max(...layerings[0]!.map(({ length }) => length))
  for (let limit = Math.min(widest - 1, 20); limit >= MIN_LAYER_LIMIT[direction]; limit -= 1)
    layerings.push(layOut(limit))
  const orient = ({ width, height }: Size) =>
    direction === 'right' ? { along: width, across: height } : { along: height, across: width }
  const scored = listNodeHeights(topology).flatMap((height, smallness) => {
    const sizes = new Map([...sizeNodes(topology, height, direction)].map(([id, size]) => [id, orient(size)]))
    return layerings.map((layers) => {
      const plan = measure(layers, sizes, links, direction)
      return { plan, score: plan.zoom / WORTH.height ** smallness / WORTH.layer ** layers.length }
    })
  })
  return scored.reduce((best, next) => (next.score > best.score ? next : best)).plan
}

function createCells({ layers, sizes }: Plan, links: readonly Link[], scale: number): readonly (readonly Cell[])[] {
  const createCell = (id: string | undefined, size: number): Cell => ({ id, size, before: [], after: [], at: 0 })
  const gap = Math.min(MAX_GAP.across, NODE_GAP.across * scale)
  const cells = layers.map((layer) => layer.map((id) => createCell(id, sizes.get(id)!.across + gap)))
  const cellOf = new Map(cells.flat().map((cell) => [cell.id, cell]))
  const layerOf = indexLayers(layers)
  for (const { from, to } of links) {
    const lanes = cells.slice(layerOf.get(from)! + 1, layerOf.get(to)).map((layer) => {
      layer.push(createCell(undefined, Math.min(2, scale) * LANE))
      return layer.at(-1)!
    })
    const path = [cellOf.get(from)!, ...lanes, cellOf.get(to)!]
    for (const [index, cell] of path.slice(1).entries()) {
      cell.before.push(path[index]!)
      path[index]!.after.push(cell)
    }
  }
  return cells
}

/** Returns the centre of each node in a layered layout, whose gaps grow to fill the frame in both dimensions. */
export function arrange(topology: Topology, direction: Direction): ReadonlyMap<string, Point> {
  const links = listForwardLinks(topology)
  const plan = choosePlan(topology, links, direction)
  const { extents, layers, sizes, zoom } = plan
  const frame = FRAMES[direction]
  const extent = frame.across / zoom
  const gapScales = layers.map((layer, index) => {
    const nodes = sum(layer.map((id) => sizes.get(id)!.across))
    return (extent - nodes) / (extents[index]!.across - nodes)
  })
  const cells = createCells(plan, links, Math.max(1, Math.min(...gapScales)))
  positionCells(cells, extent)

  // The clients' arrows have short labels, so their gap gets a smaller share of the spare room.
  const shares = extents.map(({ gap }, index) => (gap === 0 ? 0 : index === 0 ? 0.3 : 1))
  const spare = frame.along / zoom - sum(extents.map(({ along, gap }) => along + gap))
  const maxGap = MAX_GAP.along[direction] * (LEGIBLE_ZOOM / zoom)
  const centres = new Map<string, Point>()
  let start = 0
  for (const [index, { along, gap }] of extents.entries()) {
    const middle = Math.round(start + along / 2)
    for (const { id, at } of cells[index]!) {
      const across = Math.round(at + extent / 2)
      if (id !== undefined) centres.set(id, direction === 'right' ? { x: middle, y: across } : { x: across, y: middle })
    }
    start += along + clamp(gap + (spare * shares[index]!) / (sum(shares) || 1), gap, maxGap)
  }
  return centres
}
