import { spread } from './spread.ts'

/** A node, or the place where an arrow crosses a layer. Its neighbours are in the adjacent layers. */
export interface Cell {
  readonly id: string | undefined
  /** Its extent across the flow, including its share of the gaps. */
  readonly size: number
  readonly before: Cell[]
  readonly after: Cell[]
  at: number
}

const ORDER_SWEEPS = 12
const PLACEMENT_SWEEPS = 16

const meanOf = (cells: readonly Cell[], otherwise: number): number =>
  cells.length > 0 ? cells.reduce((sum, { at }) => sum + at, 0) / cells.length : otherwise

function countCrossings(layers: readonly (readonly Cell[])[]): number {
  let crossings = 0
  for (const layer of layers) {
    const ends: number[] = []
    for (const { after } of layer) {
      for (const { at } of after) for (const earlier of ends) if (earlier > at) crossings += 1
      ends.push(...after.map(({ at }) => at))
    }
  }
  return crossings
}

function place(layer: readonly Cell[], wish: (cell: Cell) => number, extent: number): void {
  const wishes = layer.map((cell) => ({ at: wish(cell), size: cell.size }))
  for (const [index, at] of spread(wishes, -extent / 2, extent / 2).entries()) layer[index]!.at = at
}

/**
 * Orders each layer by the barycentre heuristic and keeps the order with the fewest crossings. Then it moves each cell
 * as close to its neighbours as `extent` allows.
 */
export function positionCells(initial: readonly (readonly Cell[])[], extent: number): void {
  const layers = initial.map((layer) => [...layer])
  const pack = (layer: readonly Cell[]): void => place(layer, () => 0, extent)
  layers.forEach(pack)
  let best = { layers: initial, crossings: countCrossings(layers) }
  for (let sweep = 0; sweep < ORDER_SWEEPS && best.crossings > 0; sweep += 1) {
    const side = sweep % 2 === 0 ? 'before' : 'after'
    for (const layer of side === 'before' ? layers : layers.toReversed()) {
      for (const cell of layer) cell.at = meanOf(cell[side], cell.at)
      layer.sort((a, b) => a.at - b.at)
      place(layer, ({ at }) => at, extent)
    }
    const crossings = countCrossings(layers)
    if (crossings < best.crossings) best = { layers: layers.map((layer) => [...layer]), crossings }
  }
  best.layers.forEach(pack)
  for (let sweep = 0; sweep < PLACEMENT_SWEEPS; sweep += 1)
    for (const layer of sweep % 2 === 0 ? best.layers : best.layers.toReversed())
      place(layer, ({ after, at, before }) => meanOf([...before, ...after], at), extent)
}
