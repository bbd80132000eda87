import type { Millis } from '../../base/units.ts'
import { leavesState, listActiveStates } from '../../contract/display/next-transitions.ts'
import { describeGuard, type Guard } from '../../contract/guard.ts'
import type { Highlight } from '../../contract/lab.ts'
import type { DiagramGraphics } from './decorate.ts'
import { type EdgeGraphics, setEdgeLabel } from './edge-graphics.ts'
import type { Arrow } from './emphasis/marks.ts'
import { GuardMeter } from './guard-meter.ts'

/** Wall-clock time between updates during playback. Each repaints the drawing, and a faster value cannot be read. */
const UPDATE_INTERVAL: Millis = 100

/** Fills the guards of the arrows that can fire next. */
export interface LiveGuards {
  /** Updates the SVG at wall-clock time `now`. */
  show(next: readonly Arrow[], highlight: Highlight, isPlaying: boolean, now: Millis): void
  /** The value that a transition's arrow from a state shows, or an empty string. */
  textOf(key: string, from: string): string
}

export function createLiveGuards({ lines }: DiagramGraphics, labelOf: (key: string) => string): LiveGuards {
  const meters = new Map<EdgeGraphics, GuardMeter>()
  let shownAt = Number.NEGATIVE_INFINITY
  let shownStates = ''
  const showGuard = (line: EdgeGraphics, highlight: Highlight | undefined, levels: Set<string>): void => {
    const { key, guard } = chooseGuard(line, highlight)
    if (key !== line.labelKey) setEdgeLabel(line, key, labelOf(key))
    if (guard && line.label && !meters.has(line)) meters.set(line, new GuardMeter(line.label.group))
    const level = guard?.isLevel && line.label ? `${line.from} ${describeGuard(guard)}` : undefined
    meters.get(line)?.show(guard, level !== undefined && levels.has(level))
    if (level) levels.add(level)
  }
  return {
    textOf: (key, from) => [...meters].find(([line]) => line.labelKey === key && line.from === from)?.[1].text ?? '',
    show(next, highlight, isPlaying, now) {
      const current = listActiveStates(highlight).join()
      if (isPlaying && current === shownStates && now - shownAt < UPDATE_INTERVAL) return
      shownAt = now
      shownStates = current
      // Of the arrows that leave a state, only the first shows a level that several of them compare.
      const levels = new Set<string>()
      for (const line of lines) showGuard(line, next.includes(line) ? highlight : undefined, levels)
    },
  }
}

/** An arrow that several transitions share shows the nearest, unless it is lit for one that was taken. */
function chooseGuard({ from, group, keys, labelKey }: EdgeGraphics, highlight: Highlight | undefined) {
  const guardOf = (key: string): Guard | undefined => {
    const guard = highlight?.guards?.[key]
    return leavesState(from, guard?.from ?? from) ? guard : undefined
  }
  const progressOf = (key: string): number => guardOf(key)?.progress ?? -1
  const candidates = group.classList.contains('d-lit') ? [] : keys
  const key = candidates.reduce((best, each) => (progressOf(each) > progressOf(best) ? each : best), labelKey)
  // In a population, another member's empty guard would contradict the arrow that has just fired.
  const isMisleading = group.classList.contains('d-strong') && progressOf(key) === 0
  return { key, guard: isMisleading ? undefined : guardOf(key) }
}
