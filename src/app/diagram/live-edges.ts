import { formatNumber } from '../../base/units.ts'
import type { Highlight } from '../../contract/lab.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import { createRateTracker, edgeWidthForRate } from './activity.ts'
import { placeCountBadges } from './count-badges.ts'
import type { DiagramGraphics } from './decorate.ts'
import type { DiagramFrame, LiveDiagramOptions, LiveDiagramSettings } from './diagram-frame.ts'
import { type EdgeGraphics, markEdge, setEdgeCount, setEdgeLabel } from './edge-graphics.ts'
import {
  chooseArrowLabel,
  createTransitionHighlight,
  findLatestTransitions,
  hasBeenTaken,
  isSuperseded,
} from './last-taken.ts'
import { createTransitionDot } from './token.ts'
import { findLastSource, getEdgeEndpoints } from './topology.ts'

/**
 * Above `hot` firings per second, an edge shows its rate as line width instead of animating, until it falls to `cool`.
 */
const hot = 3
const cool = 2
/** Minimum firings per second at which an edge inside a composite state is highlighted. */
const warm = 0.3

interface HighlightedEdges {
  readonly wanted: readonly string[]
  /** Changes whenever other lines are highlighted. */
  readonly signature: string
}

/** Updates edge highlights, widths and counts. */
export interface LiveEdges {
  /** Returns the transitions to light in a frame, and changes nothing. */
  select(frame: DiagramFrame, settings: LiveDiagramSettings): HighlightedEdges
  /** Updates the SVG at wall-clock time `now`. */
  show(highlighted: HighlightedEdges, frame: DiagramFrame, settings: LiveDiagramSettings, now: number): void
  /** Moves the dot along the highlighted transition, also while the drawing is held. */
  travel(frame: DiagramFrame, settings: LiveDiagramSettings): void
  /** Returns the key of the visible transition that fired most recently. */
  latest(): string | undefined
  /** Removes the travelling dot, which would otherwise outlive the drawing while it is held for a clip. */
  dispose(): void
}

/** Animation state of a transition's arrows. Transitions that share an arrow share this state. */
interface LiveEdge {
  readonly parts: readonly number[]
  readonly lines: readonly EdgeGraphics[]
  /** Whether both ends are inside one composite state. Such an edge is marked as the latest only while paused. */
  readonly inner: boolean
  hot: boolean
  count: number
  /** The lines that have been taken. A transition with several sources has one line for each. */
  taken: readonly EdgeGraphics[]
}

/** Creates the updater for a diagram's edges. `labelOf` returns a transition's current label. */
export function createLiveEdges(
  graphics: DiagramGraphics,
  options: LiveDiagramOptions,
  labelOf: (key: string) => string,
): LiveEdges {
  const { definition, offset, prefersReducedMotion } = options
  const keys = definition.partKeys
  const edges = edgesOf(graphics, definition)
  const byPart = new Map(edges.flatMap((edge) => edge.parts.map((part) => [part, edge] as const)))
  const heat = createRateTracker(keys.length, offset)
  const moveDot = createTransitionDot(graphics.overlay)
  const last = createTransitionHighlight(graphics, definition, labelOf)
  let before = ''
  let shownSignature = ''
  let isStepping = false
  let travels = false
  let takenAt = 0
  let hasPlacedBadges = false
  const newest = (frame: DiagramFrame, among: (edge: LiveEdge) => boolean) =>
    findLatestTransitions(keys, frame, offset, (part) => {
      const edge = byPart.get(part)
      return edge !== undefined && among(edge)
    })
  const isHot = (key = '') => byPart.get(keys.indexOf(key))?.hot
  // A state machine's latest transition explains its current state, however old it is.
  const flowParts = definition.kind === 'flow' ? [...byPart.keys()].map((part) => offset + part) : []
  const isStale = ({ parts }: LiveEdge, { lastTime }: DiagramFrame, speed: number): boolean =>
    parts.every((part) => isSuperseded(lastTime, offset + part, flowParts, speed))
  return {
    latest: () => last.keys.at(-1),
    dispose: () => moveDot([], 0),
    select(frame, settings) {
      const { playing } = settings
      const arrows = findStepArrows(frame, settings)
      const wanted =
        arrows?.map(({ key }) => key) ??
        newest(frame, (edge) =>
          playing
            ? !edge.inner && !edge.hot && !isStale(edge, frame, settings.speed)
            : !edge.inner || isCurrentEvent(edge, frame, offset),
        )
      const sources = wanted.flatMap((key) => sourceOf(key, frame, settings, options) ?? [])
      const signature = [...wanted, ...sources, ...(arrows?.flatMap(({ from }) => from ?? []) ?? [])].join(' ')
      return { wanted, signature }
    },
    show({ wanted, signature }, frame, settings, now) {
      const { playing, showCounts } = settings
      const arrows = findStepArrows(frame, settings)
      if (heat.update(frame.counts, now, playing) || isStepping !== (arrows !== undefined)) {
        isStepping = arrows !== undefined
        const justTaken = playing ? [] : newest(frame, ({ inner }) => inner)
        for (const edge of edges) {
          const isLatest = edge.parts.some((part) => justTaken.includes(keys[part] ?? ''))
          count(edge, sumOverParts(edge, frame.counts, offset), frame.highlight[settings.diagram]?.sources)
          // Only a step's own arrows are highlighted.
          showHeat(edge, arrows ? 0 : sumOverParts(edge, heat.rates, 0), isLatest && !arrows)
          relabel(edge, (key) => (frame.counts[offset + keys.indexOf(key)] ?? 0) > 0, labelOf)
        }
      }
      if (showCounts && !hasPlacedBadges) placeCountBadges(graphics)
      hasPlacedBadges ||= showCounts
      if (showCounts) for (const edge of edges) writeCounts(edge)
      if (signature !== shownSignature) {
        const stepSource = (key: string) => arrows?.find((arrow) => arrow.key === key)?.from
        last.show(wanted, (key) => stepSource(key) ?? sourceOf(key, frame, settings, options) ?? before)
        shownSignature = signature
        travels = playing
      }
      before = frame.highlight[settings.diagram]?.current[0] ?? ''
      takenAt = frame.lastTime[offset + keys.indexOf(last.keys[0] ?? '')] ?? 0
      const isOnStep = isStepping || (!playing && frame.position.time === takenAt)
      graphics.svg.classList.toggle('d-ahead', definition.kind === 'machine' && !isOnStep)
    },
    travel({ position }, { playing, speed }) {
      const isAnimated = playing && travels && !prefersReducedMotion() && !isHot(last.keys[0])
      moveDot(isAnimated ? last.lines.map(({ line }) => line) : [], (position.time - takenAt) / speed)
    },
  }
}

const findStepArrows = ({ step }: DiagramFrame, { diagram, playing }: LiveDiagramSettings) =>
  !playing && step?.diagram === diagram ? step.arrows : undefined

/** The state that a transition left. A diagram that counts several instances must have recorded it. */
function sourceOf(
  key: string,
  frame: DiagramFrame,
  { diagram }: LiveDiagramSettings,
  options: LiveDiagramOptions,
): string | undefined {
  return frame.highlight[diagram]?.population
    ? frame.highlight[diagram]?.sources?.[key]?.at(-1)
    : findLastSource(options.definition, key, frame, options.offset)
}

/** Whether the edge was taken by the event at which the run is paused. */
const isCurrentEvent = ({ parts }: LiveEdge, { lastEvent, position }: DiagramFrame, offset: number): boolean =>
  parts.some((part) => lastEvent[offset + part] === position.event)

const sumOverParts = ({ parts }: LiveEdge, values: ArrayLike<number>, offset: number): number =>
  parts.reduce((total, part) => total + (values[offset + part] ?? 0), 0)

function edgesOf(graphics: DiagramGraphics, definition: DiagramDefinition): LiveEdge[] {
  const edges = new Map<EdgeGraphics, LiveEdge>()
  for (const [part, key] of definition.partKeys.entries()) {
    const lines = graphics.edges.get(key) ?? []
    const [first] = lines
    if (!first) continue
    const cached = edges.get(first)
    const inner = getEdgeEndpoints(definition, key).within !== undefined
    edges.set(first, {
      parts: [...(cached?.parts ?? []), part],
      lines: cached?.lines ?? lines,
      inner,
      hot: false,
      count: -1,
      taken: [],
    })
  }
  return [...edges.values()]
}

/**
 * Sets an edge's highlight and line width from its firings per second. `justTaken` highlights an edge inside a
 * composite state even at a low rate, so that it is visible when stepping.
 */
function showHeat(edge: LiveEdge, rate: number, justTaken: boolean): void {
  edge.hot = rate > (edge.hot ? cool : hot)
  const glows = edge.hot || (edge.inner && (justTaken || rate >= warm))
  const width = justTaken && rate < warm ? 2.5 : edgeWidthForRate(rate)
  for (const line of edge.lines) {
    markEdge(line, 'd-heat', glows && edge.taken.includes(line))
    if (glows) line.group.style.setProperty('--heat', `${Math.round(width * 4) / 4}px`)
  }
}

function relabel({ lines }: LiveEdge, hasFired: (key: string) => boolean, labelOf: (key: string) => string): void {
  for (const line of lines) {
    if (line.label?.group.classList.contains('d-guarded')) continue
    const key = chooseArrowLabel(line.labelKey, line.keys, hasFired)
    if (key !== line.labelKey) setEdgeLabel(line, key, labelOf(key))
  }
}

function count(edge: LiveEdge, times: number, sources: Highlight['sources']): void {
  if (times === edge.count) return
  edge.count = times
  edge.taken = times > 0 ? edge.lines.filter((line) => hasBeenTaken(line, sources)) : []
  for (const line of edge.lines) markEdge(line, 'd-taken', edge.taken.includes(line))
}

function writeCounts({ lines, count: times, taken }: LiveEdge): void {
  for (const line of lines) setEdgeCount(line, taken.includes(line) ? `×${formatNumber(times)}` : '')
}
