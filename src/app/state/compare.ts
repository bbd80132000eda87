import { create } from 'zustand'
import type { PlannedAct } from '../../lab/lesson.ts'
import { changeOf, type ParamValue } from '../../lab/param.ts'
import { designOf, labOf } from '../../lab/seat.ts'
import { LAST_EVENT } from '../../scenario/legal.ts'
import { type Scenario, type Study, sameAct, withSettings } from '../../scenario/scenario.ts'
import type { Millis } from '../../units.ts'
import type { Command, Frame, Pair } from '../../worker/protocol.ts'
import { windowOf } from '../charts/view.ts'
import { type Client, sameWindow } from './conductor.ts'
import { newsAfter } from './news.ts'
import { waysOn } from './places.ts'
import { connectAnother, openScenario, set } from './run.ts'
import { changeStudy, notice, type Session, tell, untouched, useSession } from './session.ts'

type Values = Readonly<Record<string, ParamValue>>

/** A comparison: a second run of the same scenario under other settings, always at the time of the first. */
export interface Comparison {
  readonly on: boolean
  /** Which run the controls set. */
  readonly editing: 'first' | 'second'
  /** What is other in the second run, in force from its beginning. */
  readonly other: Values
}

const alone: Comparison = { on: false, editing: 'first', other: {} }

/** The store of the comparison. */
export const useComparison = create<Comparison>()(() => alone)

/** The second run, as the page knows it; what is no run of its own (speed, span, cursor) follows the first. */
export const useSecond = create<Session>()(() => ({ ...useSession.getInitialState() }))

/** Wall time that a step of the second run may take before it answers. */
const BUDGET = 8
/** Details are fetched at most this often, in wall time. */
const DETAIL_EVERY = 125

let client: Client | undefined
let busy = false
/** The scenario that the second run was opened with or brought to. */
let shown: Scenario | undefined
let detailed = Number.NEGATIVE_INFINITY
let stopFollowing: (() => void) | undefined

/** Begins to compare: the second run is the same at first, and the controls set it. */
export const compare = (): void => compareWith({})

/** Compares with a run that has these other settings, in place of any comparison so far. */
export function compareWith(other: Values, editing: Comparison['editing'] = 'second'): void {
  stopComparing()
  useComparison.setState({ on: true, editing, other })
  changeStudy({ versus: other })
  client = connectAnother()
  stopFollowing = useSession.subscribe(follow)
  follow(useSession.getState())
}

/** Takes up the goals, the trial and the comparison of a link or file. */
export function openStudy({ goals, trial, versus }: Study): void {
  changeStudy({ goals, trial })
  if (versus) compareWith(versus)
  else stopComparing()
}

/** Opens two runs beside each other, at rest at a time. The controls set the first. */
export function openPair({ scenario, versus }: Pair, time: Millis): void {
  openScenario(scenario, false, { position: { time, event: LAST_EVENT } })
  compareWith(versus, 'first')
}

/** Ends the comparison; the first run goes on. */
export function stopComparing(): void {
  stopFollowing?.()
  client?.close()
  client = undefined
  shown = undefined
  busy = false
  useComparison.setState(alone)
  useSecond.setState({ ...untouched, lab: undefined })
  changeStudy({ versus: undefined })
}

/** The controls set this run from now on. */
export const edit = (editing: Comparison['editing']): void => useComparison.setState({ editing })

/** Sets a parameter of the second run, from its beginning; the first one's own value makes it the same again. */
export function setOther(name: string, value: ParamValue): void {
  const { other } = useComparison.getState()
  const { frame, lab } = useSession.getState()
  // Both runs watch the same thing: else that would be found as their first difference.
  if (lab?.params[name]?.replays) {
    set(name, value)
    return
  }
  const change = changeOf(lab?.params ?? {}, name, value, { ...frame?.params, ...other })
  const differs = ([key]: [string, ParamValue]): boolean => !(key in change) || change[key] !== frame?.params[key]
  const versus = Object.fromEntries(Object.entries({ ...other, ...change }).filter(differs))
  useComparison.setState({ other: versus })
  changeStudy({ versus })
}

/** Goes on with the second run alone, at the moment that is shown. */
export function keepSecond(): void {
  const { frame } = useSecond.getState()
  if (!frame) return
  const { playing } = useSession.getState()
  stopComparing()
  openScenario(frame.scenario, playing, { position: frame.position })
}

function follow(first: Session): void {
  const { lab, preset, playing, speed, view, zoomed, ownView, cursor, study } = first
  if (lab?.id !== (useSecond.getState().lab?.id ?? lab?.id)) {
    stopComparing()
    return
  }
  useSecond.setState({
    lab: useSecond.getState().lab ?? lab,
    preset,
    playing,
    speed,
    view,
    zoomed,
    ownView,
    cursor,
    study,
  })
  pump()
}

/** What the second run has to do to stand where the first one does; undefined when it does. */
function due({ frame: first, playing, view }: Session): Command | undefined {
  if (!first) return undefined
  const wanted = withSettings(first.scenario, useComparison.getState().other)
  const { frame: second } = useSecond.getState()
  if (!shown || !second || !sameBeginning(shown, wanted)) {
    shown = wanted
    return { kind: 'open', scenario: wanted, position: atTime(first) }
  }
  if (second.underway) return { kind: 'resume' }
  // A run that has met its limit waits there for other settings, or for the first one to come back to it.
  if (second.stop?.by === 'limit' && second.position.time <= first.position.time) return undefined
  const act = wanted.acts[shown.acts.length]
  if (act) {
    // Acts are repeated in their order, each at its time. An earlier one means another past, a later one another plan.
    if (act.at < second.position.time || act.at > first.position.time) {
      shown = wanted
      return { kind: 'open', scenario: wanted, position: atTime(first) }
    }
    if (act.at > second.position.time) return goTo({ ...first, position: { time: act.at, event: 0 } })
    const { at: _, ...deed } = act
    shown = { ...shown, acts: wanted.acts.slice(0, shown.acts.length + 1) }
    return { kind: 'act', act: deed }
  }
  if (first.position.time !== second.position.time) return goTo(first)
  // Playing, a moved window is reason enough to look; at rest, everything shown must be that of this very position.
  const known = useSecond.getState().detail?.window
  const moved = !known || !sameWindow(known, windowOf(view))
  const stale = playing ? !second.detail && moved : !second.detail || moved
  return stale ? { kind: 'look' } : undefined
}

const atTime = ({ position }: Pick<Frame, 'position'>) => ({ time: position.time, event: Number.MAX_SAFE_INTEGER })

const goTo = (to: Pick<Frame, 'position'>): Command => ({ kind: 'go', to: atTime(to), jump: true, budget: BUDGET })

const sameActs = (one: readonly PlannedAct[], other: readonly PlannedAct[]): boolean =>
  one.every((act, i) => {
    const twin = other[i]
    return twin !== undefined && sameAct(act, twin)
  })

function sameBeginning(known: Scenario, wanted: Scenario): boolean {
  return (
    known.lab === wanted.lab &&
    designOf(known.params) === designOf(wanted.params) &&
    known.seed === wanted.seed &&
    Object.entries(wanted.params).every(([name, value]) => known.params[name] === value) &&
    sameActs(known.acts, wanted.acts)
  )
}

/** Sends one command after the other until the second run stands where the first one does. */
function pump(): void {
  if (busy || !client) return
  const first = useSession.getState()
  const command = due(first)
  if (!command) return
  busy = true
  const mine = client
  const now = performance.now()
  const detail = !first.playing || now - detailed >= DETAIL_EVERY ? windowOf(first.view) : undefined
  if (detail) detailed = now
  mine.send(command, detail, first.ownView).then(
    (frame) => {
      if (mine !== client) return
      busy = false
      arrived(frame)
      pump()
    },
    (failure: unknown) => {
      if (mine !== client) return
      const { other } = useComparison.getState()
      stopComparing()
      const reason = failure instanceof Error ? failure.message : String(failure)
      const again = waysOn(() => compareWith(other))
      notice('The second run failed, so the comparison ended.', [reason], again)
    },
  )
}

function arrived(frame: Frame): void {
  const { caption, lab } = useSecond.getState()
  if (frame.stop?.by === 'limit') tell(`The second run of the comparison stopped. ${frame.stop.what}`)
  useSecond.setState({
    frame,
    lab: lab && labOf(lab, frame.scenario.params),
    ...(frame.detail && { detail: frame.detail }),
    ...((frame.detail || !caption) && {
      caption: newsAfter(caption, frame.caption, performance.now(), useSecond.getState().playing),
    }),
  })
}
