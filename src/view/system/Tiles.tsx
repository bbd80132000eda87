import './tiles.css'

/** Status of an instance or worker. `waits` is requested but not started, and `leaves` is terminating. */
export type TileVariant = 'works' | 'starts' | 'waits' | 'leaves' | 'fails' | 'gone' | 'idle' | 'blocked' | 'wasted'

interface InstanceTilesProps {
  /** Instance count per status, in drawing order. */
  readonly groups: readonly (readonly [look: TileVariant, count: number])[]
  /** Total across all tile groups in the view, so that they share one tile size. */
  readonly total?: number
  /** Maximum number of tiles, for a narrow box. */
  readonly max?: number
}

/** Above this count, each tile represents several instances. */
const MAX_TILES = 60

/** Draws instances as tiles. Hidden from screen readers, so callers must show the count as text. */
export function InstanceTiles({ groups, total, max = MAX_TILES }: InstanceTilesProps) {
  const all = total ?? groups.reduce((sum, [, count]) => sum + count, 0)
  const each = Math.ceil(all / max)
  const size = all <= 12 ? 'large' : all <= 30 ? 'middle' : 'small'
  return (
    <div className="tiles" data-size={size} aria-hidden>
      {groups.flatMap(([variant, count]) =>
        Array.from({ length: Math.ceil(count / each) }, (_, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: tiles have no identity
          <i key={`${variant} ${index}`} data-look={variant} />
        )),
      )}
      {each > 1 && <small>1 tile = {each}</small>}
    </div>
  )
}
