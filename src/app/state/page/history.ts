import * as v from 'valibot'
import { tryParseJson } from '../../../base/json.ts'
import { dictionary, salvage } from '../../../base/salvage.ts'
import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { SharedScenario } from '../../../scenario/scenario.ts'
import { type DisplayOptions, withDisplayOptions } from '../../../scenario/sharing/bookmark.ts'
import { encodeLink, encodeShortLink, type LinkTarget, readLink } from '../../../scenario/sharing/codec.ts'
import { type FileReadResult, parseScenarioFile, serializeScenarioFile } from '../../../scenario/sharing/file.ts'
import { MAX_LINK_LENGTH } from '../../../scenario/sharing/link-text.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { type NoticeAction, onBeforeReload, recoveryActions } from '../../ui/recovery.ts'
import { isStepUnchanged, useLesson } from '../session/lesson.ts'
import { getLoadedLab } from '../session/loaded-labs.ts'
import { pendingOpen } from '../session/pending-open.ts'
import { type Session, showNotice, useSession } from '../session/session.ts'
import { useViewEdits } from '../session/view-edits.ts'
import { usePreferences } from '../storage/preferences.ts'
import { recordLastRun } from '../storage/progress.ts'
import { readStoredText, storeText, toScopedKey } from '../storage/storage.ts'
import { openDialog } from './dialogs.ts'
import { usePanels } from './panels.ts'
import { atExcerptStart, describeView } from './view-link.ts'

/** A run saved when the user navigated away. */
export interface SavedRun {
  /** The run's link, or its scenario file if the link would be too long. */
  readonly run: string
  readonly playing: boolean
  readonly speed: number
  /** Index of the lesson step that the run belonged to. */
  readonly lessonStep?: number | undefined
}

/** The shortest time between two updates of the URL. Safari throws after 100 calls of `replaceState` in 30 s. */
const URL_INTERVAL: Millis = 400
/** Maximum number of history entries with a saved run. */
const MAX_SAVED_RUNS = 20

const tab = (): Storage => sessionStorage
const KEY = 'setpoint.runs'
const runsSchema = dictionary<SavedRun>(
  v.object({
    run: v.string(),
    playing: v.optional(v.boolean(), false),
    speed: v.optional(v.number(), 1),
    lessonStep: v.optional(v.number()),
  }),
)

/** A run's undo and redo stacks. */
type UndoHistory = Pick<Session, 'past' | 'future'>

/** Undo history of the last saved run in each lab. Lost on reload. */
const undoHistories = new Map<string, readonly [run: string, UndoHistory]>()

/** Saved runs by history entry id, oldest first. Loaded lazily from session storage. */
let runs: Readonly<Record<string, SavedRun>> | undefined
let activeEntry: string | undefined
/** True once the user was warned that the run is too long for a link. */
let wasTooLong = false

/** Returns the id of the current history entry. It is stable across reloads and back/forward navigation. */
export function getHistoryEntryId(): string {
  const state: unknown = history.state
  if (v.is(v.object({ place: v.string() }), state)) return state.place
  const named = `${Date.now()} ${Math.random()}`
  history.replaceState({ place: named }, '')
  return named
}

/** Chromium drops the entry's state if the URL is replaced while a reload is under way. Call this once, at the start. */
export function keepEntryAcrossReloads(): void {
  const key = toScopedKey('setpoint.entry')
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (visit?.type === 'reload' && history.state === null)
    history.replaceState(tryParseJson(readStoredText(key, tab) ?? 'null'), '')
  addEventListener('pagehide', () => storeText(key, JSON.stringify(history.state), tab))
}

/** Returns the run saved for a history entry. */
export const getSavedRun = (entryId: string): SavedRun | undefined => loadSavedRuns()[entryId]

/** Lists this browser tab's saved runs, oldest first. */
export const listSavedRuns = (): readonly SavedRun[] => Object.values(loadSavedRuns())

function loadSavedRuns(): Readonly<Record<string, SavedRun>> {
  runs ??= salvage(runsSchema, tryParseJson(readStoredText(toScopedKey(KEY), tab) ?? '{}')).value ?? {}
  return runs
}

/** Saves a run for a history entry. It survives a reload if session storage has space. */
export function saveRunForEntry(entryId: string, run: SavedRun): void {
  const { [entryId]: _, ...others } = loadSavedRuns()
  runs = Object.fromEntries([...Object.entries(others).slice(1 - MAX_SAVED_RUNS), [entryId, run]])
  const name = toScopedKey(KEY)
  if (!storeText(name, JSON.stringify(runs), tab)) storeText(name, JSON.stringify({ [entryId]: run }), tab)
}

/** Returns the undo history of a saved run, if it is still in memory. */
export function getUndoHistory(lab: string, { run }: SavedRun): UndoHistory | undefined {
  const [known, saved] = undoHistories.get(lab) ?? []
  return known === run ? saved : undefined
}

/** Parses a saved run. Never throws. */
export const parseSavedRun = ({ run }: SavedRun, labs: readonly AnyLab[]): LinkTarget | FileReadResult =>
  run.startsWith('{') ? parseScenarioFile(run, labs) : readLink(run, labs)

/** Sets the history entry that owns the current run. Pass undefined while another page is shown. */
export function setActiveHistoryEntry(entryId: string | undefined): void {
  activeEntry = entryId
}

/** Keeps the URL and the saved run up to date: after each change, when the run pauses and when the page is hidden. */
export function persistCurrentRun(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  // The URL preserves the run even when browser storage is unavailable.
  onBeforeReload(updateUrl)
  addEventListener('pagehide', saveCurrentRun)
  document.addEventListener('visibilitychange', () => document.hidden && saveCurrentRun())
  const write = (): void => {
    // Until a run has opened, the frame is that of the previous one.
    timer = pendingOpen.current || useSession.getState().isReplaying ? setTimeout(write, URL_INTERVAL) : undefined
    if (timer === undefined) updateUrl()
  }
  useSession.subscribe((session, before) => {
    const hasMoved = !session.playing && (before.playing || session.frame !== before.frame)
    if (hasMoved || (activeEntry !== undefined && wasEdited(session, before))) timer ??= setTimeout(write, URL_INTERVAL)
    else if (activeEntry === undefined && session.playing) {
      // A link that opens and plays keeps its own address.
      clearTimeout(timer)
      timer = undefined
    }
  })
  useViewEdits.subscribe(() => {
    if (activeEntry !== undefined) timer ??= setTimeout(write, URL_INTERVAL)
  })
  usePreferences.subscribe(({ diagram, resultsTab }, before) => {
    if (activeEntry !== undefined && (diagram !== before.diagram || resultsTab !== before.resultsTab))
      timer ??= setTimeout(write, URL_INTERVAL)
  })
}

/** Whether the link's content changed, apart from its position. This runs for every frame, so it compares no scenarios. */
const wasEdited = (session: Session, before: Session): boolean =>
  (['opened', 'past', 'requested', 'study', 'breakpoints', 'playing', 'speed', 'pinned', 'pinnedEvent'] as const).some(
    (field) => session[field] !== before[field],
  ) || session.frame?.scenario.acts.length !== before.frame?.scenario.acts.length

/** Saves the current run so that returning to its history entry restores it. */
export function saveCurrentRun(): void {
  const { playing, speed, past, future, ...session } = useSession.getState()
  // The page shows an edit or a resumed lesson before its first frame, so a reload must not restore the previous run.
  const pending = pendingOpen.current?.command
  const shared: SharedScenario | undefined = pending
    ? {
        scenario: pending.scenario,
        position: pending.position ?? { time: 0, event: 0 },
        breakpoints: session.breakpoints,
        ...session.study,
      }
    : toSharedScenario(session)
  if (!shared?.position || activeEntry === undefined || session.isReplaying) return
  // If a seek is in progress, save its target position.
  const to = !pending && session.frame?.underway?.to
  const goal = to && to.time < Infinity && { position: { time: to.time, event: Math.min(to.event, LAST_EVENT) } }
  const saved = { ...shared, ...goal }
  const run = encodeLinkIfShort(saved) ?? serializeScenarioFile(saved)
  recordLastRun({ lab: shared.scenario.lab, link: run, at: shared.position.time })
  const step = useLesson.getState().active
  saveRunForEntry(activeEntry, { run, playing, speed, ...(step && { lessonStep: step.index }) })
  undoHistories.set(shared.scenario.lab, [run, { past, future }])
}

/**
 * Returns where a link to the current run opens, and what it shows there. A playing run opens playing, where its clip
 * starts. A lesson step chooses its own view, and opens paused once something has happened in it.
 */
export function toOpening(
  shared: SharedScenario,
  playing: boolean,
): { shared: SharedScenario; options: DisplayOptions } {
  const session = useSession.getState()
  const { active } = useLesson.getState()
  const rewound = atExcerptStart(shared, session)
  const isPlaying = playing && !(active && rewound.position)
  const view = active ? { lesson: active.index + 1 } : describeView(session)
  return {
    shared: isPlaying ? rewound : shared,
    options: { say: session.sentence, ...view, playing: isPlaying && rewound.position !== undefined },
  }
}

function updateUrl(): void {
  const shared = toSharedScenario(useSession.getState())
  if (!shared || activeEntry === undefined) return
  const session = useSession.getState()
  const { active } = useLesson.getState()
  const lesson = active && active.index + 1
  const opening = toOpening(shared, session.playing)
  const link = encodeLinkIfShort(opening.shared)
  const options = { ...opening.options, course: usePanels.getState().course }
  // A lesson step has a short address until the user changes its run.
  const address =
    active && isStepUnchanged(active)
      ? `#/${shared.scenario.lab}?lesson=${lesson}`
      : `#${withDisplayOptions(link ?? `/${shared.scenario.lab}`, options)}`
  if (address !== location.hash) history.replaceState(history.state, '', address)
  if (link === undefined && !wasTooLong) {
    const share: NoticeAction = { label: 'Save as a file', run: () => openDialog({ shown: 'share' }) }
    showNotice('This run has become too long for a link.', ['It stays in this tab, even after a reload.'], [share])
  }
  wasTooLong = link === undefined
  saveCurrentRun()
}

const reportUnreachable = (): void => showNotice('The server cannot be reached.', ['The page was not reloaded.'])

/** Retry and Reload actions for a notice. An unreachable host is reported in another notice. */
export const createRetryActions = (again: (() => void) | undefined): readonly NoticeAction[] =>
  recoveryActions(again, reportUnreachable)

/** Returns the shareable state at the current position, or undefined before the first frame. */
export function toSharedScenario({
  frame,
  breakpoints,
  study,
}: Pick<Session, 'frame' | 'breakpoints' | 'study'>): SharedScenario | undefined {
  return frame && { scenario: frame.scenario, position: frame.position, breakpoints, ...study }
}

/** Encodes a run as a link. Returns undefined if it exceeds `MAX_LINK_LENGTH`. */
export function encodeLinkIfShort(shared: SharedScenario): string | undefined {
  const lab = getLoadedLab(shared.scenario.lab)
  const link = lab ? encodeShortLink(shared, lab) : encodeLink(shared)
  return link.length > MAX_LINK_LENGTH ? undefined : link
}
