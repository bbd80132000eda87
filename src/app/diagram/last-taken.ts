import type { Millis } from '../../base/units.ts'
import type { Highlight } from '../../contract/lab.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { DiagramGraphics } from './decorate.ts'
import type { DiagramFrame } from './diagram-frame.ts'
import { type EdgeGraphics, markEdge, setEdgeLabel } from './edge-graphics.ts'
import { sortByPath } from './topology.ts'

/** Returns the keys of the transitions that fired most recently, among those that the `among` filter accepts. */
export function findLatestTransitions(
  keys: readonly string[],
  { lastEvent, lastTime }: Pick<DiagramFrame, 'lastEvent' | 'lastTime'>,
  offset: number,
  among: (part: number) => boolean,
): string[] {
  let event = -1
  let parts: string[] = []
  keys.forEach((key, part) => {
    const at = lastEvent[offset + part] ?? Number.NaN
    if (!among(part) || !(at >= event) || Number.isNaN(lastTime[offset + part])) return
    if (at > event) parts = []
    parts.push(key)
    event = at
  })
  return parts
}

/** The transition that labels a shared arrow. The arrow must not name one that never fired while another did. */
export const chooseArrowLabel = (shown: string, keys: readonly string[], hasFired: (key: string) => boolean): string =>
  [shown, ...keys].find(hasFired) ?? shown

const startsIn = ({ from }: Pick<EdgeGraphics, 'from'>, state: string): boolean =>
  state === from || state.startsWith(`${from}.`)

/** Whether one line of a transition that has fired was itself taken. Without recorded sources, each one counts. */
export function hasBeenTaken(line: Pick<EdgeGraphics, 'from' | 'keys'>, sources: Highlight['sources']): boolean {
  const recorded = line.keys.flatMap((key) => sources?.[key] ?? [])
  return recorded.length === 0 || recorded.some((state) => startsIn(line, state))
}

/** Wall-clock time for which a flowchart's path stays highlighted once busier paths have been taken after it. */
const LINGER: Millis = 1500

/** Whether another part of the diagram fired so much later than `part` that the latter no longer describes the run. */
export function isSuperseded(
  lastTimes: ArrayLike<number>,
  part: number,
  later: readonly number[],
  speed: number,
): boolean {
  return later.some((other) => (lastTimes[other] ?? 0) - (lastTimes[part] ?? 0) > LINGER * speed)
}

/** The edges highlighted as the latest transition. */
export interface TransitionHighlight {
  readonly keys: readonly string[]
  readonly lines: readonly EdgeGraphics[]
  /**
   * Highlights these transitions. For one with several source states, prefers the arrow from the state that
   * `sourceOf` returns.
   */
  show(keys: readonly string[], sourceOf: (key: string) => string): void
}

/** Tracks the highlighted edges in path order. */
export function createTransitionHighlight(
  graphics: DiagramGraphics,
  definition: DiagramDefinition,
  labelOf: (key: string) => string,
): TransitionHighlight {
  let keys: readonly string[] = []
  let lines: readonly EdgeGraphics[] = []
  const toggle = (on: boolean) => {
    for (const line of lines) markEdge(line, 'd-last', on)
  }
  const lineOf = (key: string, before: string): readonly EdgeGraphics[] => {
    const edgeGraphics = graphics.edges.get(key) ?? []
    const from = edgeGraphics.find((edge) => startsIn(edge, before))
    return from ? [from] : edgeGraphics
  }
  return {
    get keys() {
      return keys
    },
    get lines() {
      return lines
    },
    show(next, sourceOf) {
      toggle(false)
      keys = next
      const travelled = sortByPath(definition, next).map((key) => ({ key, arts: lineOf(key, sourceOf(key)) }))
      for (const { key, arts: edgeGraphics } of travelled) {
        for (const edge of edgeGraphics) if (edge.labelKey !== key) setEdgeLabel(edge, key, labelOf(key))
      }
      lines = [...new Set(travelled.flatMap(({ arts: edgeGraphics }) => edgeGraphics))]
      toggle(true)
    },
  }
}
