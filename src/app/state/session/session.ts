import { create } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { ParamValues } from '../../../contract/param.ts'
import type { Scenario, Study } from '../../../scenario/scenario.ts'
import type { Tuning } from '../../../scenario/tune/tuning.ts'
import type { Beat, Frame, FrameDetail, StopReason, WhyExplanation } from '../../../worker/protocol.ts'
import type { NoticeAction } from '../../ui/recovery.ts'
import { type Comparison, NO_COMPARISON } from './comparison.ts'
import type { TimeRange } from './time-range.ts'

/** A message shown until the user dismisses it. */
export interface Notice {
  readonly id: number
  readonly title: string
  readonly lines: readonly string[]
  readonly actions: readonly NoticeAction[]
}

/** What Play shows. Undo, the browser's history, the tabs and a reload each restore all of it. */
export interface Snapshot {
  readonly scenario: Scenario
  readonly position: Frame['position']
  /** The end of the timeline, which is later than the position in a rewound run. Only edits and Undo restore it. */
  readonly furthest: Millis
  readonly preset: string | undefined
  readonly system?: string | undefined
  readonly comparison: Comparison
  /** Key of the selected view. */
  readonly view: string
  readonly speed: number
}

export interface UndoStep extends Snapshot {
  /** Label of the change, such as "Arrival rate" or "Burst". */
  readonly change: string
}

/** What the rest of the page knows of a walkthrough, which has rewound the run. */
export interface Walkthrough {
  /** The run as the user left it. */
  readonly left: Snapshot
  /** The link's value of `walkthrough` for this incident. */
  readonly incident: string
  /** What the present beat points at. */
  readonly subject?: Pick<Beat, 'object' | 'part' | 'row'> | undefined
  readonly showsWithout?: boolean
}

/** UI state of a run: the latest frame and the user's selections. */
export interface Session {
  /** Source of the running design, or an empty string. Available before the first frame. */
  readonly design: string
  readonly lab: AnyLab | undefined
  /** Key of the preset that the scenario started from. */
  readonly preset: string | undefined
  readonly frame: Frame | undefined
  /** The latest chart and log data. It may lag `frame` by a few frames. */
  readonly detail: FrameDetail | undefined
  /** The readings at the end of a checked run, which its verdict quotes while an earlier moment is on screen. */
  readonly judged:
    | {
        readonly time: Millis
        readonly readings: Readonly<Record<string, number>>
        readonly overdue: number | undefined
        /** The moment that shows why the verdict failed. A preview has none. */
        readonly missedAt: Millis | undefined
      }
    | undefined
  /** A custom message from a shared link, which replaces the preset's description. */
  readonly sentence: string | undefined
  /** Where a playing link started the run, and the action that it leads up to. */
  readonly leadIn: string | undefined
  /** When the latest incident began, as of the latest action or of opening Share. */
  readonly incidentStart: Millis | undefined
  readonly playing: boolean
  /** True while the page shows a replay for a clip in place of the user's run. */
  readonly isReplaying?: boolean
  /** Clearing it ends the walkthrough where it stands. */
  readonly walkthrough: Walkthrough | undefined
  /** In the run without the mechanism: the key of the figure that is charted as the gain. */
  readonly gain: string | undefined
  /** True while a run that follows the main one shows another time or scenario. */
  readonly catchingUp: boolean
  /** The actual playback speed, if it is below the selected speed. */
  readonly actualSpeed: number | undefined
  /** Wall-clock start time of a slow operation in progress. */
  readonly since: Millis | undefined
  /** Virtual time per wall time. */
  readonly speed: number
  /** Replaces `speed` while Make it happen plays to its transition. It is never saved. */
  readonly travelSpeed?: number | undefined
  /** The pause point of the preset or lesson step, at which playback stops automatically. */
  readonly pauseAt: Frame['position'] | undefined
  /** Replaced each time a run opens, so subscribers can detect it. `guided` marks a preset opened from its start. */
  readonly opened: { readonly guided: boolean; readonly undone?: boolean; readonly system?: string | undefined }
  /** In the builder, the ID under which edits are saved. `opened` has it too if the run was opened by an edit. */
  readonly system?: string
  /** Set while the run belongs to a drill. It is not saved, its settings apply from time 0, and its frames pass `filter`. */
  readonly drill?:
    | {
        readonly filter: (frame: Frame) => Frame
        /** Describes the faults of a run other than the incident. */
        readonly condition?: string | undefined
      }
    | undefined
  /** The settings that the user changed last, before the simulation has confirmed them. */
  readonly requested?: ParamValues
  /** The time range of the charts. */
  readonly view: TimeRange
  /** Charts show the whole run rather than its newest part. */
  readonly whole: boolean
  /** True if the user zoomed. Otherwise the time range follows playback. */
  readonly zoomed: boolean
  /** The node shown in the state strip instead of the main state machine. */
  readonly followed: number | undefined
  /** Key of the displayed lab view, if any. */
  readonly labView: string | undefined
  /** The scopes of the displayed diagrams and charts, once for each component that shows one. */
  readonly scopes: readonly string[]
  /** The time under the pointer in the charts and timeline. */
  readonly cursor: Millis | undefined
  /** The transition that the user selected. Without one, the Why panel explains the step or the caption. */
  readonly pinned: string | undefined
  /** The event explained in the Why panel. If unset, the panel follows the part's latest occurrence. */
  readonly pinnedEvent: number | undefined
  readonly why: WhyExplanation | undefined
  readonly breakpoints: readonly string[]
  /** Goals, seed count and run length. Preserved across scenarios of the same lab. */
  readonly study: Pick<Study, 'goals' | 'trial'>
  readonly comparison: Comparison
  /** Why the run paused. Cleared on resume. */
  readonly stop: StopReason | undefined
  readonly notices: readonly Notice[]
  readonly past: readonly UndoStep[]
  readonly future: readonly UndoStep[]
}

/** The fields that are reset when another scenario opens. */
export const initialRunState = {
  design: '',
  preset: undefined,
  frame: undefined,
  detail: undefined,
  judged: undefined,
  sentence: undefined,
  leadIn: undefined,
  incidentStart: undefined,
  playing: false,
  walkthrough: undefined,
  gain: undefined,
  catchingUp: false,
  actualSpeed: undefined,
  since: undefined,
  pauseAt: undefined,
  opened: { guided: false },
  view: { from: 0, to: 20_000 },
  zoomed: false,
  cursor: undefined,
  pinned: undefined,
  followed: undefined,
  pinnedEvent: undefined,
  why: undefined,
  breakpoints: [],
  stop: undefined,
} satisfies Partial<Session>

export const useSession = create<Session>()(() => ({
  ...initialRunState,
  lab: undefined,
  study: {},
  comparison: NO_COMPARISON,
  labView: undefined,
  scopes: [],
  speed: 1,
  whole: false,
  notices: [],
  past: [],
  future: [],
}))

/** Subscribes to the user's run. The listener does not see a replay or a walkthrough, after which the session is as it was. */
export const subscribeToRun = (listener: (session: Session, before: Session) => void): (() => void) =>
  useSession.subscribe((session, before) => {
    if (!session.isReplaying && !before.isReplaying && !session.walkthrough) listener(session, before)
  })

/**
 * Whether a seek or a step is unfinished. A panel that waits for this before it sends a query must not wait for other
 * queries too, or each would restart the other without end.
 */
export const isSeeking = ({ underway }: Frame): boolean => underway !== undefined && !underway.isQuery

export const updateStudy = (change: Session['study']): void =>
  useSession.setState(({ study }) => ({ study: { ...study, ...change } }))

/** Returns the comparison with the Before run, while the user's run is its After run. */
export const getTuning = ({ comparison }: Session): Tuning | undefined =>
  comparison.kind === 'tuning' ? comparison.tuning : undefined

let lastNoticeId = 0

/** Shows a notice until it is dismissed. */
export function showNotice(title: string, lines: readonly string[] = [], actions: readonly NoticeAction[] = []): void {
  const { notices } = useSession.getState()
  if (notices.some((shown) => shown.title === title && shown.lines.join() === lines.join())) return
  lastNoticeId += 1
  useSession.setState({ notices: [...notices.slice(-2), { id: lastNoticeId, title, lines, actions }] })
}

/** Shows a notice, using the first sentence of the text as its title. Returns that title. */
export function showTextNotice(text: string, actions: readonly NoticeAction[] = []): string {
  const end = text.indexOf('. ') + 1
  const title = end === 0 ? text : text.slice(0, end)
  showNotice(title, end === 0 ? [] : [text.slice(end + 1)], actions)
  return title
}

export function dismissNotice(id: number): void {
  useSession.setState(({ notices }) => ({ notices: notices.filter((shown) => shown.id !== id) }))
}

/** Dismisses all notices with this title. */
export function dismissNoticesByTitle(title: string): void {
  const { notices } = useSession.getState()
  if (notices.some((shown) => shown.title === title)) {
    useSession.setState({ notices: notices.filter((shown) => shown.title !== title) })
  }
}

/** Creates a subscribe function that emits a run's current frame and every later one. */
export const createFrameSubscriber =
  (run: typeof useSession) =>
  (listener: (frame: Frame) => void): (() => void) => {
    const { frame } = run.getState()
    if (frame) listener(frame)
    return run.subscribe((state, before) => {
      if (state.frame && state.frame !== before.frame) listener(state.frame)
    })
  }

export const useIsInWalkthrough = (): boolean => useSession(({ walkthrough }) => walkthrough !== undefined)

/** The speed at which the run plays now. */
export const selectPlayingSpeed = ({ speed, travelSpeed }: Session): number => travelSpeed ?? speed

/** Reads a list or record that is derived from the session, and renders again only when one of its items changes. */
export const useSessionItems = <Items>(select: (session: Session) => Items): Items => useSession(useShallow(select))
