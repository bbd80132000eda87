import { FoldVertical, UnfoldHorizontal } from 'lucide-react'
import { useMemo } from 'react'
import { STACKED_LAYOUT_QUERY, togglePanels } from '../../../state/page/panels.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { findHubs } from './emphasis.ts'
import { useLiveGraph } from './live-graph.ts'

interface LargeGraphButtonsProps {
  /** Whether the graph lies between the builder's side columns. */
  readonly hasColumns: boolean
  readonly onFold: (hubs: readonly string[]) => void
}

/** Gives a crowded graph more room, and fewer arrows. */
export function LargeGraphButtons({ hasColumns, onFold }: LargeGraphButtonsProps) {
  const { folded, layout } = useLiveGraph()
  const hubs = useMemo(() => findHubs(layout.topology), [layout.topology])
  const isFolded = folded.length > 0
  const isWide = usePreferences(({ controlsOpen, guideOpen }) => !controlsOpen && !guideOpen)
  const isStacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  return (
    <>
      {hasColumns && !isStacked && (
        <button type="button" aria-label="Widen graph" title="Widen graph" aria-pressed={isWide} onClick={togglePanels}>
          <UnfoldHorizontal size={16} strokeWidth={1.75} aria-hidden />
        </button>
      )}
      {(hubs.length > 0 || isFolded) && (
        <button
          type="button"
          aria-label="Fold arrows to hubs"
          title="Fold arrows to hubs"
          aria-pressed={isFolded}
          onClick={() => onFold(isFolded ? [] : hubs)}
        >
          <FoldVertical size={16} strokeWidth={1.75} aria-hidden />
        </button>
      )}
    </>
  )
}
