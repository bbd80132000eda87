import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import {
  applyDependentBounds,
  type Group,
  getParam,
  hasDependentBounds,
  type ParamValue,
  type ParamValues,
} from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import {
  argumentsOf,
  findDurationArgument,
  findMovedSetting,
  isEndingButton,
  isFaultValue,
  selectEnded,
  trackDistance,
} from './controls.ts'
import { endOf } from './play-faults.ts'
import type { Scenario } from './scenario.ts'

/** A control that is left alone for this much playback has come to rest. */
export const REST: Millis = 3000
/** A retreat by this share of the way out is a turn. Anything less corrects an overshoot. */
export const TURN = 0.25
/** A slider has returned once it is this close to its start, as a share of the distance to its extreme. */
const SLACK = 0.05

/** One press, or one movement of a slider up to a turn or a rest. */
export interface EpisodeAction {
  readonly acts: readonly number[]
  readonly isBack: boolean
}

/**
 * What was done with one control: from its starting value, through its extreme, and back, or a fault and its end. Acts
 * are given by their index in the scenario, in order.
 */
export interface Episode {
  /** Its control and its place among that control's episodes, such as `kill 2`. Moving or resizing changes no key. */
  readonly key: string
  /** The key of the button's act or of the setting. */
  readonly control: string
  readonly kind: 'button' | 'setting'
  readonly group: Group
  readonly isFault: boolean
  readonly start: Millis
  /** Undefined while it is in force, and equal to `start` if it has no length. */
  readonly end: Millis | undefined
  /** `out`, and then `back`. */
  readonly acts: readonly number[]
  /** The acts that begin or increase it. Each belongs to the `out` of only one episode. */
  readonly out: readonly number[]
  /** The acts that reduce or end it. The last can also end other episodes, as Restore does, or begin the next. */
  readonly back: readonly number[]
  /**
   * Its presses and drags. With a start of 40, a whole drag from 80 to 20 is the first action of the episode below 40.
   */
  readonly actions: readonly EpisodeAction[]
  /** The press, or the act that first reached the extreme. */
  readonly peak: number
  /** The setting that it changed. A button can change one too. */
  readonly values?: Readonly<Excursion> | undefined
  /** The key of the argument that holds the length of a timed fault. */
  readonly duration?: string | undefined
}

interface Excursion {
  readonly setting: string
  /** The value at which the episode is over. One that takes over from another inherits it. */
  readonly from: ParamValue
  extreme: ParamValue
  last: ParamValue
}

/** An episode that later acts can still extend. */
interface Draft {
  readonly acts: number[]
  /** How many of the acts are its way out. */
  outCount: number
  peak: number
  end: Millis | undefined
  readonly values: Excursion | undefined
  /** The acts of the previous episode with which its first action began. */
  leadIn?: readonly number[]
}

type SettingDraft = Draft & { readonly values: Excursion }

/**
 * What a slider's next value does to its episode. In the examples, it has gone from 40 to 80 on a track from 0 to 100.
 */
type Movement =
  /** To 90, which is the new extreme. */
  | 'further'
  /** To 75 without a rest, or to 80 again. It is still on its way out. */
  | 'correction'
  /** To 60, on its way back. */
  | 'retreat'
  /** To 41, which is near enough to the start to end the episode. */
  | 'return'
  /** To 20, which ends the episode and begins one on the other side. */
  | 'crossing'
  /** To 90, if it was a button that set 80. The slider begins an episode of its own. */
  | 'takeover'
  /** To 20, if grabbing the thumb had only just moved it to 41. The episode changes its direction. */
  | 'slip'

/** Reads acts in order, and assigns each to the episodes that it begins, continues or ends. */
class EpisodeReader {
  readonly #lab: AnyLab
  readonly #acts: readonly PlannedAct[]
  readonly #params: Record<string, ParamValue>
  readonly #rest: Millis
  readonly #drafts: Draft[] = []
  /** The latest episode of each setting. */
  readonly #latest = new Map<string, SettingDraft>()
  /** By the key of a button, the injected faults that wait for it. */
  readonly #waiting = new Map<string, readonly Draft[]>()

  constructor(lab: AnyLab, { acts, params }: Pick<Scenario, 'acts' | 'params'>) {
    this.#lab = lab
    this.#acts = acts
    this.#params = { ...params }
    this.#rest = REST * playSpeedOf(lab)
  }

  read(): readonly Episode[] {
    for (const [index, act] of this.#acts.entries()) {
      const changes = { ...this.#lab.acts[act.do ?? '']?.sets, ...act.set } as ParamValues
      if (act.do === undefined) this.#readChange(index, changes)
      else this.#readPress(index, act.do, changes)
      Object.assign(this.#params, changes)
    }
    const begun = new Set(this.#drafts.flatMap(({ acts, leadIn = [] }) => [...leadIn, acts[0]!]))
    const counts = new Map<string, number>()
    return this.#drafts.map((draft) => {
      const episode = this.#finish(draft, begun)
      const count = (counts.get(episode.control) ?? 0) + 1
      counts.set(episode.control, count)
      return { ...episode, key: `${episode.control} ${count}` }
    })
  }

  #readPress(index: number, button: string, changes: ParamValues): void {
    const act = this.#acts[index]!
    const declared = this.#lab.acts[button]
    if (!declared) return
    const changed = Object.keys(changes).filter((name) => changes[name] !== this.#params[name])
    // Also end any fault that names this button as its `endedBy`, even if the button restores another of its settings.
    const named = [...this.#latest].flatMap(([name, { peak }]) =>
      this.#lab.acts[this.#acts[peak]!.do ?? '']?.endedBy === button ? name : [],
    )
    const replaced = [...new Set([...changed, ...named])].flatMap((name) => this.#findOpen(name) ?? [])
    const waiting = this.#waiting.get(button) ?? []
    const ended = selectEnded(this.#lab, act, waiting, ({ peak }) => this.#acts[peak]!)
    const isEnding = isEndingButton(this.#lab, button)
    const restores = replaced.some(({ values }) => isEnding || values.from === changes[values.setting])
    const [setting] = isEnding || declared.event ? [] : changed
    const values = setting === undefined ? undefined : this.#leave(setting, changes[setting]!)
    for (const draft of [...replaced, ...ended]) this.#end(draft, index, changes)
    this.#waiting.set(
      button,
      waiting.filter(({ end }) => end === undefined),
    )
    if (ended.length > 0 || restores) return

    const repeated = this.#findOpen(Object.keys(changes)[0] ?? '')
    if (repeated && this.#acts[repeated.peak]!.do === button) {
      repeated.outCount = repeated.acts.push(index)
      return
    }
    const draft = this.#begin(index, values)
    const ending = declared.event && endOf(this.#lab, act, {})?.do
    const length = argumentsOf(this.#lab, act)[findDurationArgument(this.#lab, button) ?? ''] ?? 0
    if (ending) this.#waiting.set(ending, [...(this.#waiting.get(ending) ?? []), draft])
    else if (!values) draft.end = act.at + length
  }

  #readChange(index: number, changes: ParamValues): void {
    const setting = findMovedSetting(this.#lab, changes, this.#params)
    if (setting === undefined) return
    for (const [name, value] of Object.entries(changes)) {
      const other = this.#findOpen(name)
      if (name !== setting && other?.values.from === value) this.#end(other, index, changes)
    }
    const value = changes[setting]!
    const isSlider = getParam(this.#lab, setting).kind === 'number'
    const open = this.#findOpen(setting)
    const dragged = open ?? this.#findJustReturned(setting, index)
    if (isSlider && dragged) this.#drag(dragged, index, value)
    else if (!open) this.#begin(index, this.#leave(setting, value))
    else if (value === open.values.last) open.outCount = open.acts.push(index)
    else if (value === open.values.from) this.#end(open, index, changes)
    else this.#takeOver(open, index, value)
  }

  /** Classifies a value by its progress along the episode's way out: 0 at the start, and 1 at the extreme. */
  #classify({ acts, outCount, peak, values }: SettingDraft, index: number, value: ParamValue): Movement {
    const param = getParam(this.#lab, values.setting)
    const way = trackDistance(param, values.from, values.extreme)
    const progress = trackDistance(param, values.from, value) / way
    const isPressed = this.#acts[peak]!.do !== undefined
    if (progress > 1) return isPressed ? 'takeover' : 'further'
    if (progress === 1) return 'correction'
    // A slider that is still moving may swing further past its start than one that comes to rest.
    if (progress < (this.#restsAfter(index, values.setting) ? -SLACK : -TURN))
      return !isPressed && Math.abs(way) < SLACK && !this.#isRest(acts[0]!, index) ? 'slip' : 'crossing'
    // Zero is easy to hit, and any more than none is still a fault.
    if (progress <= (values.from === 0 ? 0 : SLACK)) return 'return'
    const isMovingOut = outCount === acts.length && !isPressed && !this.#isRest(acts.at(-1)!, index)
    return isMovingOut && progress > 1 - TURN ? 'correction' : 'retreat'
  }

  #drag(draft: SettingDraft, index: number, value: ParamValue): void {
    const movement = this.#classify(draft, index, value)
    if (movement === 'crossing' || movement === 'takeover') {
      this.#takeOver(draft, index, value)
      return
    }
    const { acts, values } = draft
    const wasGoingOut = draft.outCount === acts.length
    acts.push(index)
    values.last = value
    draft.end = movement === 'return' ? this.#acts[index]!.at : undefined
    switch (movement) {
      case 'further':
      case 'slip':
        draft.peak = index
        values.extreme = value
        draft.outCount = acts.length
        break
      case 'correction':
        draft.outCount = acts.length
        break
      case 'retreat':
      case 'return':
        if (wasGoingOut) this.#turn(draft)
    }
  }

  /** Starts the way back where the latest movement left the extreme. */
  #turn(draft: SettingDraft): void {
    const { acts, values } = draft
    const isRetreat = (at: number): boolean =>
      acts[at]! > draft.peak && this.#acts[acts[at]!]!.set?.[values.setting] !== values.extreme
    let first = acts.length - 1
    while (isRetreat(first - 1) && !this.#isRest(acts[first - 1]!, acts[first]!)) first -= 1
    draft.outCount = first
  }

  /** Ends an episode with an act that begins the next one of its setting. */
  #takeOver(previous: SettingDraft, index: number, value: ParamValue): void {
    const { from, setting } = previous.values
    const isGoingOut = previous.outCount === previous.acts.length
    this.#end(previous, index, { [setting]: value })
    if (isGoingOut) this.#turn(previous)
    const leadIn = this.#splitAtRests(previous.acts.slice(previous.outCount)).at(-1)!.slice(0, -1)
    this.#begin(index, { setting, from, extreme: value, last: value }).leadIn = leadIn
  }

  #leave(setting: string, value: ParamValue): Excursion {
    const { params } = this.#lab
    // Another slider may have pushed this one along.
    const param = getParam(this.#lab, setting)
    const shown = hasDependentBounds(param) ? applyDependentBounds(params, this.#params) : this.#params
    const from = this.#findOpen(setting)?.values.from ?? shown[setting] ?? param.default
    return { setting, from, extreme: value, last: value }
  }

  #begin(index: number, values: Excursion | undefined): Draft {
    const draft: Draft = { acts: [index], outCount: 1, peak: index, end: undefined, values }
    this.#drafts.push(draft)
    if (values && values.from === values.extreme) draft.end = this.#acts[index]!.at
    else if (values) this.#latest.set(values.setting, draft as SettingDraft)
    return draft
  }

  #end(draft: Draft, index: number, changes: ParamValues): void {
    draft.acts.push(index)
    draft.end = this.#acts[index]!.at
    if (!draft.values) return
    draft.values.last = changes[draft.values.setting] ?? draft.values.last
    this.#latest.delete(draft.values.setting)
  }

  #findOpen(setting: string): SettingDraft | undefined {
    const draft = this.#latest.get(setting)
    return draft?.end === undefined ? draft : undefined
  }

  /** A slider that is back at its start still continues its episode until it rests. */
  #findJustReturned(setting: string, index: number): SettingDraft | undefined {
    const draft = this.#latest.get(setting)
    return draft && !this.#isRest(draft.acts.at(-1)!, index) ? draft : undefined
  }

  #isRest(earlier: number, later: number): boolean {
    return (this.#acts[later]?.at ?? Infinity) - this.#acts[earlier]!.at >= this.#rest
  }

  #restsAfter(index: number, setting: string): boolean {
    for (let next = index + 1; !this.#isRest(index, next); next += 1)
      if (this.#acts[next]!.set?.[setting] !== undefined) return false
    return true
  }

  /** Each press is an action of its own. */
  #splitAtRests(way: readonly number[]): readonly (readonly number[])[] {
    const actions: number[][] = []
    for (const [at, index] of way.entries()) {
      const previous = way[at - 1] ?? -1
      const isDrag = at > 0 && !this.#acts[previous]!.do && !this.#acts[index]!.do
      if (isDrag && !this.#isRest(previous, index)) actions.at(-1)!.push(index)
      else actions.push([index])
    }
    return actions
  }

  /** `begun` has the acts with which the episodes' first actions begin. */
  #finish({ acts, end, leadIn = [], outCount, peak, values }: Draft, begun: ReadonlySet<number>): Omit<Episode, 'key'> {
    const lab = this.#lab
    const { at: start, do: button } = this.#acts[acts[0]!]!
    const out = acts.slice(0, outCount)
    const back = acts.slice(outCount)
    const actions = [
      ...this.#splitAtRests([...leadIn, ...out]).map((each) => ({ acts: each, isBack: false })),
      ...this.#splitAtRests(back.filter((index) => !begun.has(index))).map((each) => ({ acts: each, isBack: true })),
    ]
    const common = { start, end, acts, out, back, actions, peak, values }
    if (button === undefined) {
      const { extreme, from, setting } = values!
      const isFault = isFaultValue(lab, setting, from, extreme)
      return { ...common, control: setting, kind: 'setting', group: getParam(lab, setting).group, isFault }
    }
    const { group } = lab.acts[button]!
    const isFault = group === 'faults' && !isEndingButton(lab, button)
    return { ...common, control: button, kind: 'button', group, isFault, duration: findDurationArgument(lab, button) }
  }
}

/**
 * Groups a scenario's acts into episodes, in the order of their starts. It reads only values and virtual times, so any
 * link has the same episodes however it was played. Pass the acts up to a position for the episodes as they stood then.
 */
export const listEpisodes = (lab: AnyLab, scenario: Pick<Scenario, 'acts' | 'params'>): readonly Episode[] =>
  new EpisodeReader(lab, scenario).read()

export const isInForce = ({ end, start }: Episode, time: Millis): boolean =>
  start <= time && (end === undefined || time < end)

/** Lists the actions of some episodes in order. One that ended several of them is listed once. */
export function listEpisodeActions(episodes: readonly Episode[]): readonly EpisodeAction[] {
  const longestFirst = episodes.flatMap(({ actions }) => actions).sort((a, b) => b.acts.length - a.acts.length)
  const seen = new Set<number>()
  const distinct = longestFirst.filter(({ acts }) => {
    const isNew = acts.some((index) => !seen.has(index))
    for (const index of acts) seen.add(index)
    return isNew
  })
  return distinct.sort((a, b) => a.acts[0]! - b.acts[0]!)
}
