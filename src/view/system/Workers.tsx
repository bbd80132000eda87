import './tiles.css'
import './pieces.css'

interface WorkersProps {
  readonly total: number
  /** Workers doing work that a caller is still waiting for. */
  readonly working: number
  /** Workers that are held while they wait for another service. */
  readonly blocked?: number
  /** Workers whose result nobody will use. */
  readonly wasted?: number
  /** Draws every worker as absent. */
  readonly down?: boolean
  /** Larger pools are drawn in proportion, on this many tiles. */
  readonly max?: number
  readonly columns?: number
  readonly object?: string
}

/** Draws a worker pool. Hidden from screen readers, so callers must show the counts as text. */
export function Workers(props: WorkersProps) {
  const { blocked = 0, columns = 5, down = false, max = 10, object = 'workers', total, wasted = 0, working } = props
  const shown = Math.min(max, total)
  const lookOf = (tile: number) => {
    const worker = (tile * total) / shown
    if (down) return 'gone'
    if (worker < wasted) return 'wasted'
    if (worker < wasted + blocked) return 'blocked'
    return worker < wasted + blocked + working ? 'works' : 'idle'
  }
  const style = { gridTemplateColumns: `repeat(var(--worker-columns, ${columns}), minmax(0, var(--tile)))` }
  return (
    <div className="tiles worker-pool" style={style} data-object={object} aria-hidden>
      {Array.from({ length: shown }, (_, tile) => tile).map((tile) => (
        <i key={tile} data-look={lookOf(tile)} />
      ))}
    </div>
  )
}
