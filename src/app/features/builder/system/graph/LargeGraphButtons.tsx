import { Expand, FoldVertical } from 'lucide-react'
import { useMemo } from 'react'
import { findHubs } from './emphasis.ts'
import { useLiveGraph } from './live-graph.ts'

function toggleFullScreen({ currentTarget }: React.MouseEvent): void {
  const graph = currentTarget.closest('.system-graph')!
  void (document.fullscreenElement === graph ? document.exitFullscreen() : graph.requestFullscreen())
}

/** Gives a crowded graph more room, and fewer arrows. */
export function LargeGraphButtons({ onFold }: { readonly onFold: (hubs: readonly string[]) => void }) {
  const { folded, layout } = useLiveGraph()
  const hubs = useMemo(() => findHubs(layout.topology), [layout.topology])
  const isFolded = folded.length > 0
  return (
    <>
      {document.fullscreenEnabled && (
        <button
          type="button"
          aria-label="Toggle full-screen graph"
          title="Toggle full-screen graph"
          onClick={toggleFullScreen}
        >
          <Expand size={16} strokeWidth={1.75} aria-hidden />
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
