import type { WeakPoint } from '../../../../system/analysis/weak-points/report.ts'

interface RunButtonsProps {
  readonly point: WeakPoint
  /** Tells these buttons from those of other rows. */
  readonly name: string
  readonly isPrimary?: boolean
  readonly onOpen: (point: WeakPoint) => void
  readonly onSuggest: (point: WeakPoint) => void
}

export function RunButtons({ isPrimary, name, onOpen, onSuggest, point }: RunButtonsProps) {
  return (
    <span>
      <button type="button" className="button small" aria-label={`Open run: ${name}`} onClick={() => onOpen(point)}>
        Open run
      </button>{' '}
      <button
        type="button"
        className={isPrimary ? 'button small primary' : 'button small'}
        aria-label={`Suggest fixes: ${name}`}
        onClick={() => onSuggest(point)}
      >
        Suggest fixes
      </button>
    </span>
  )
}
