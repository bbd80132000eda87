import { useRef } from 'react'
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

/** Counts as cells that pile up from the bottom. Hidden from screen readers, so show the counts as text. */
export function Pile({ capacity, groups, limit, object }: PileProps) {
  const box = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(box)
  const { columns, itemsPerCell, pitch } = fitPile(capacity, width, height, limit)
  const left = Math.floor((width - columns * pitch) / 2)
  const x = (cell: number): number => left + (cell % columns) * pitch
  const y = (cell: number): number => height - (Math.floor(cell / columns) + 1) * pitch
  const gap = Math.ceil(pitch / 14)
  const size = pitch - 2 * gap
  const r = size / 2
  const disc = `m0 ${r}a${r} ${r} 0 1 0 ${size} 0a${r} ${r} 0 1 0-${size} 0`
  // A cross would hide the colour of a small square.
  const cross = size < 9 ? '' : `m${r / 2} ${r / 2}l${r} ${r}m0-${r}l-${r} ${r}`
  const crossed = `h${size}v${size}h-${size}z${cross}`
  let cell = 0
  let items = 0
  const paths = groups.map(([look, count]) => {
    items += count
    // A group with any items gets a cell.
    const end = count > 0 ? Math.max(cell + 1, Math.ceil(items / itemsPerCell)) : cell
    let path = ''
    for (; cell < end; cell += 1) path += `M${x(cell) + gap} ${y(cell) + gap}${look === 'failed' ? crossed : disc}`
    return <path key={look} data-look={look} d={path} />
  })
  const last = Math.ceil((limit ?? 0) / itemsPerCell) - 1
  const step = (last + 1) % columns === 0 ? '' : `H${x(last) + pitch}v${pitch}`
  return (
    <div ref={box} className="pile" data-object={object}>
      {size > 0 && (
        <svg width={width} height={height} aria-hidden="true">
          {paths}
          {last >= 0 && <path data-look="limit" d={`M0 ${y(last)}${step}H${width}`} />}
        </svg>
      )}
    </div>
  )
}
