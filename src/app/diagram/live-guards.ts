import type { Millis } from '../../base/units.ts'
import { leavesState, listActiveStates } from '../../contract/display/next-transitions.ts'
import { describeGuard, type Guard } from '../../contract/guard.ts'
import type { Highlight } from '../../contract/lab.ts'
import { svgElement } from '../ui/svg-element.ts'
import type { DiagramGraphics } from './decorate.ts'
import { PROGRESS_SIZE } from './drawing-options.ts'
import { type EdgeGraphics, setEdgeLabel } from './edge-graphics.ts'
import { createFlashLimiter } from './flash-limiter.ts'

/** Wall-clock time between updates during playback. Each repaints the drawing, and a faster value cannot be read. */
const UPDATE_INTERVAL: Millis = 100
/** Between a label and a value beside it, in drawing units. */
const SIDE_GAP = 4

/** Marks the arrows of a state machine that can fire next, and fills their guards. */
export interface LiveGuards {
  /** Updates the SVG at wall-clock time `now`. Returns the milliseconds until a delayed change is due, or 0. */
  show(highlight: Highlight, isPlaying: boolean, now: Millis): number
  /** The value that a transition's arrow from a state shows, or an empty string. */
  textOf(key: string, from: string): string
}

export function createLiveGuards({ lines }: DiagramGraphics, labelOf: (key: string) => string): LiveGuards {
  const limiter = createFlashLimiter()
  const meters = new Map<EdgeGraphics, GuardMeter>()
  let shownAt = Number.NEGATIVE_INFINITY
  let shownStates = ''
  const showGuard = (line: EdgeGraphics, highlight: Highlight | undefined): void => {
    const { key, guard } = chooseGuard(line, highlight)
    if (key !== line.labelKey) setEdgeLabel(line, key, labelOf(key))
    if (guard && line.label && !meters.has(line)) meters.set(line, new GuardMeter(line.label.group))
    meters.get(line)?.show(guard)
  }
  return {
    textOf: (key, from) => [...meters].find(([line]) => line.labelKey === key && line.from === from)?.[1].text ?? '',
    show(highlight, isPlaying, now) {
      const current = highlight.current.join()
      if (isPlaying && current === shownStates && now - shownAt < UPDATE_INTERVAL) return 0
      const states = listActiveStates(highlight)
      if (!limiter.tryShow(states.join(), now)) return limiter.wait(now)
      shownAt = now
      shownStates = current
      for (const line of lines) {
        const isNext = states.some((state) => leavesState(line.from, state))
        for (const group of [line.group, line.label?.group]) group?.classList.toggle('d-next', isNext)
        showGuard(line, isNext ? highlight : undefined)
      }
      return 0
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

/** The fill of a label, and the value beside it. */
class GuardMeter {
  text = ''
  #percent = -1
  readonly #label: SVGGElement
  readonly #fill = svgElement('rect')
  readonly #value = svgElement('text', { class: 'd-value' })
  readonly #words = this.#value.appendChild(new Text())

  constructor(label: SVGGElement) {
    this.#label = label
    const pill = label.querySelector('.d-patch')
    for (const { name, value } of pill?.attributes ?? []) this.#fill.setAttribute(name, value)
    this.#fill.setAttribute('class', 'd-fill')
    pill?.after(this.#fill)
    label.before(this.#value)
  }

  show(guard: Guard | undefined): void {
    const percent = Math.round(100 * (guard?.progress ?? 0))
    if (percent !== this.#percent) this.#fill.style.clipPath = `inset(0 ${100 - percent}% 0 0)`
    this.#percent = percent
    const text = guard ? describeGuard(guard) : ''
    if (guard) this.#place()
    if (text === this.text) return
    this.text = text
    this.#words.data = text
    this.#label.classList.toggle('d-guarded', guard !== undefined)
  }

  /** The layout says on which side it kept room. The value stays against the label, whose size follows its text. */
  #place(): void {
    const [x = 0, y = -1] = this.#label.dataset['valueAt']?.split(',').map(Number) ?? []
    const across = SIDE_GAP - Number(this.#fill.getAttribute('x'))
    const down = PROGRESS_SIZE.height / 2 + 1 - Number(this.#fill.getAttribute('y'))
    const transform = x === 0 ? `translate(0 ${Math.sign(y) * down})` : `translate(${Math.sign(x) * across} ${y})`
    if (this.#value.getAttribute('transform') === transform) return
    this.#value.setAttribute('transform', transform)
    if (x !== 0) this.#value.style.textAnchor = x > 0 ? 'start' : 'end'
  }
}
