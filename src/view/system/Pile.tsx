import { useRef } from 'react'
import { memoByValue } from '../memo-by-value.ts'
import { useSize } from '../use-width.ts'
import { fitPile } from './pile-cells.ts'
import './pile.css'

/** An item that succeeded, one that failed, or an unused place. */
type PiledLook = 'fine' | 'failed' | 'free'

interface PileProps {
  /** From the bottom up, with each look at most once. */
  readonly groups: readonly (readonly [look: PiledLook, count: number])[]
  /** The count that fills the space. If fewer cells fit, each stands for several items. */
  readonly capacity: number
  /** Draws a dashed line above this many items. */
  readonly limit?: number
  readonly object?: string
}

/** In pixels. A cross would hide the colour of a smaller square. */
const MIN_CROSSED_SIZE = 9

/** Returns the SVG path of a disc, as two half circles, relative to the top left corner of its cell. */
function discPath(size: number): string {
  const radius = size / 2
  const halfCircle = (dx: number): string => `a${radius} ${radius} 0 1 0 ${dx} 0`
  return `m0 ${radius}${halfCircle(size)}${halfCircle(-size)}`
}

/** Returns the SVG path of a square with a cross of half its size, relative to its top left corner. */
function crossedSquarePath(size: number): string {
  const square = `h${size}v${size}h-${size}z`
  const half = size / 2
  const cross = `m${half / 2} ${half / 2}l${half} ${half}m0-${half}l-${half} ${half}`
  return size < MIN_CROSSED_SIZE ? square : square + cross
}

/**
 * Draws counts as cells that pile up from the bottom. It is hidden from screen readers, so show the counts as text too.
 * In four columns, `[['fine', 5], ['failed', 2]]` gives:
 *
 *     o x x
 *     o o o o
 */
export const Pile = memoByValue(function Pile({ capacity, groups, limit, object }: PileProps) {
  const box = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(box)
  const { columns, itemsPerCell, pitch } = fitPile(capacity, width, height, limit)
  const left = Math.floor((width - columns * pitch) / 2)
  const x = (cell: number): number => left + (cell % columns) * pitch
  const y = (cell: number): number => height - (Math.floor(cell / columns) + 1) * pitch
  const gap = Math.ceil(pitch / 14)
  const size = pitch - 2 * gap
  let cell = 0
  let items = 0
  const paths = groups.map(([look, count]) => {
    items += count
    // A group with any items gets a cell.
    const end = count > 0 ? Math.max(cell + 1, Math.ceil(items / itemsPerCell)) : cell
    const shape = look === 'failed' ? crossedSquarePath(size) : discPath(size)
    let path = ''
    for (; cell < end; cell += 1) path += `M${x(cell) + gap} ${y(cell) + gap}${shape}`
    return <path key={look} data-look={look} d={path} />
  })
  // The line runs above the last cell within the limit, and steps down after it if that is in the middle of a row.
  const limitCell = Math.ceil((limit ?? 0) / itemsPerCell) - 1
  const limitEndsRow = (limitCell + 1) % columns === 0
  const stepDown = limitEndsRow ? '' : `H${x(limitCell) + pitch}v${pitch}`
  const limitPath = `M0 ${y(limitCell)}${stepDown}H${width}`
  return (
    <div ref={box} className="pile" data-object={object}>
      {size > 0 && (
        <svg width={width} height={height} aria-hidden="true">
          {paths}
          {limitCell >= 0 && <path data-look="limit" d={limitPath} />}
        </svg>
      )}
    </div>
  )
})
