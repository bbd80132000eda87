import { sum } from '../../base/math.ts'
import { formatNumber } from '../../base/units.ts'
import { placeCountBadges } from './count-badges.ts'
import type { DiagramGraphics } from './decorate.ts'
import type { DiagramFrame, LiveDiagramOptions, LiveDiagramSettings } from './diagram-frame.ts'
import { type EdgeGraphics, markEdge, setEdgeCount, setEdgeLabel } from './edge-graphics.ts'
import { type ArrowMark, type Emphasis, WIDTH } from './emphasis/marks.ts'
import { chooseArrowLabel, hasBeenTaken } from './last-taken.ts'
import { createTransitionDot } from './token.ts'

/** Applies an emphasis to the arrows, and updates their counts. */
export interface LiveEdges {
  show(emphasis: Emphasis, frame: DiagramFrame, settings: LiveDiagramSettings): void
  /** Moves the dot along the latest transition, also while the drawing is held. */
  travel(frame: DiagramFrame, settings: LiveDiagramSettings): void
  /** Returns the key of the visible transition that fired most recently, unless the diagram shows shares. */
  latest(): string | undefined
  /** Removes the travelling dot, which would otherwise outlive the drawing while it is held for a clip. */
  dispose(): void
}

/** Creates the updater for a diagram's edges. `labelOf` returns a transition's current label. */
export function createLiveEdges(
  graphics: DiagramGraphics,
  { definition, offset, prefersReducedMotion }: LiveDiagramOptions,
  labelOf: (key: string) => string,
): LiveEdges {
  const moveDot = createTransitionDot(graphics.overlay)
  const partOf = (key: string): number => offset + definition.partKeys.indexOf(key)
  let shown: Emphasis['arrows'] = new Map()
  let latestKey: string | undefined
  let route: readonly SVGPathElement[] = []
  let takenAt = 0
  let hasPlacedBadges = false
  return {
    latest: () => latestKey,
    dispose: () => moveDot([], 0),
    show({ arrows, latest, next }, { counts, highlight, lastTime }, { diagram, playing, showCounts }) {
      const countOf = (key: string): number => counts[partOf(key)] ?? 0
      if (showCounts && !hasPlacedBadges) placeCountBadges(graphics)
      hasPlacedBadges ||= showCounts
      for (const line of graphics.lines) {
        const mark = arrows.get(line)
        const times = hasBeenTaken(line, highlight[diagram]?.sources) ? sum(line.keys.map(countOf)) : 0
        light(line, mark, shown.get(line))
        markEdge(line, 'd-taken', times > 0)
        markEdge(line, 'd-last', latest.includes(line))
        markEdge(line, 'd-next', next.includes(line))
        if (showCounts) setEdgeCount(line, times > 0 ? `×${formatNumber(times)}` : '')
        if (!mark && line.label?.group.classList.contains('d-guarded')) continue
        const key = mark?.key ?? chooseArrowLabel(line.labelKey, line.keys, (each) => countOf(each) > 0)
        if (key !== line.labelKey) setEdgeLabel(line, key, labelOf(key))
      }
      shown = arrows
      const path = latest.flatMap((arrow) => graphics.lines.filter((line) => line === arrow))
      latestKey = path.at(-1)?.labelKey
      route = path.filter((line) => playing && arrows.get(line)?.width === WIDTH.fired).map(({ line }) => line)
      takenAt = lastTime[partOf(latestKey ?? '')] ?? 0
    },
    travel({ position }, { playing, speed }) {
      // A new dot measures the drawing. After the step's other changes, that lays the page out once instead of twice.
      queueMicrotask(() => moveDot(playing && !prefersReducedMotion() ? route : [], (position.time - takenAt) / speed))
    },
  }
}

function light(line: EdgeGraphics, mark: ArrowMark | undefined, before: ArrowMark | undefined): void {
  if (mark?.width === before?.width && mark?.tone === before?.tone) return
  if (before) markEdge(line, `d-tone-${before.tone}`, false)
  if (mark) markEdge(line, `d-tone-${mark.tone}`, true)
  markEdge(line, 'd-lit', mark !== undefined)
  markEdge(line, 'd-strong', mark !== undefined && mark.width > WIDTH.recent)
  line.group.style.setProperty('--width', mark ? `${mark.width}px` : '')
}
