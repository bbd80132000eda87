import type { Millis } from '../../base/units.ts'
import { leavesState, listActiveStates } from '../../contract/display/next-transitions.ts'
import type { Guard } from '../../contract/guard.ts'
import type { Highlight } from '../../contract/lab.ts'
import type { DiagramGraphics } from './decorate.ts'
import { type EdgeGraphics, markEdge, setEdgeLabel } from './edge-graphics.ts'
import { GuardMeter } from './guard-meter.ts'

/** Wall-clock time between updates during playback. Each repaints the drawing, and a faster value cannot be read. */
const UPDATE_INTERVAL: Millis = 100
/** The progress from which the fullest guard is emphasized. A level halfway between two thresholds is near neither. */
const NEAR = 2 / 3

/** Marks the arrows of a state machine that can fire next, and fills their guards. */
export interface LiveGuards {
  /** Updates the SVG at wall-clock time `now`. */
  show(highlight: Highlight, isPlaying: boolean, now: Millis): void
  /** The value that a transition's arrow from a state shows, or an empty string. */
  textOf(key: string, from: string): string
}

export function createLiveGuards({ lines }: DiagramGraphics, labelOf: (key: string) => string): LiveGuards {
  const meters = new Map<EdgeGraphics, GuardMeter>()
  let shownAt = Number.NEGATIVE_INFINITY
  let shownStates = ''
  const showGuard = (line: EdgeGraphics, highlight: Highlight | undefined): number => {
    const { key, guard } = chooseGuard(line, highlight)
    if (key !== line.labelKey) setEdgeLabel(line, key, labelOf(key))
    if (guard && line.label && !meters.has(line)) meters.set(line, new GuardMeter(line.label.group))
    meters.get(line)?.show(guard)
    return guard?.progress ?? 0
  }
  return {
    textOf: (key, from) => [...meters].find(([line]) => line.labelKey === key && line.from === from)?.[1].text ?? '',
    show(highlight, isPlaying, now) {
      const states = listActiveStates(highlight)
      const current = states.join()
      if (isPlaying && current === shownStates && now - shownAt < UPDATE_INTERVAL) return
      shownAt = now
      shownStates = current
      const progress = lines.map((line) => {
        const isNext = states.some((state) => leavesState(line.from, state))
        markEdge(line, 'd-next', isNext)
        return showGuard(line, isNext ? highlight : undefined)
      })
      const fullest = Math.max(NEAR, ...progress)
      for (const [index, line] of lines.entries()) markEdge(line, 'd-nearest', progress[index] === fullest)
    },
  }
}

/** An arrow that several transitions share shows the nearest, unless it is marked as the one that was just taken. */
function chooseGuard({ from, group, keys, labelKey }: EdgeGraphics, highlight: Highlight | undefined) {
  const guardOf = (key: string): Guard | undefined => {
    const guard = highlight?.guards?.[key]
    return leavesState(from, guard?.from ?? from) ? guard : undefined
  }
  const progressOf = (key: string): number => guardOf(key)?.progress ?? -1
  const candidates = group.classList.contains('d-last') ? [] : keys
  const key = candidates.reduce((best, each) => (progressOf(each) > progressOf(best) ? each : best), labelKey)
  return { key, guard: guardOf(key) }
}
