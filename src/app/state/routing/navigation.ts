import { create } from 'zustand'
import { PLAY } from '../../../contract/play.ts'
import { labIds } from '../../../labs/catalog.ts'
import { quoteUntrusted } from '../../../scenario/notice.ts'
import { findMatchingPreset, presetScenario } from '../../../scenario/scenario.ts'
import { type DisplayOptions, parseDisplayOptions, WHY_SENTENCE } from '../../../scenario/sharing/bookmark.ts'
import { type LinkTarget, labIdInLink, readLink } from '../../../scenario/sharing/codec.ts'
import type { ScenarioReadResult } from '../../../scenario/sharing/read.ts'
import { repairLink } from '../../../scenario/sharing/repair.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { LessonOpener } from '../lesson/lesson-route.ts'
import { completeAddress, readAddress, writeAddress } from '../page/address.ts'
import { closeDialog, useDialogs } from '../page/dialogs.ts'
import {
  createRetryActions,
  getHistoryEntryId,
  getSavedRun,
  keepEntryAcrossReloads,
  listSavedRuns,
  persistCurrentRun,
  saveCurrentRun,
  saveRunAs,
  saveRunForEntry,
  setActiveHistoryEntry,
  updateUrl,
} from '../page/history.ts'
import { closeSideTool, showCourseItem, usePanels } from '../page/panels.ts'
import { parseSavedRun, type SavedRun } from '../page/saved-run.ts'
import { readUndoHistory } from '../page/stored-undo.ts'
import { resetGoalsAndComparison } from '../run/compare.ts'
import { explainTransition, explainTransitionAt } from '../run/inspection.ts'
import { PLAYBACK_SPEEDS, setSpeed, suspendPlayback } from '../run/playback.ts'
import { type OpenOptions, openSharedScenario } from '../run/run.ts'
import { preloadLab } from '../run/simulation-connection.ts'
import { openWalkthrough } from '../run/walkthrough/open.ts'
import { comparisonOrigin } from '../session/comparison-origin.ts'
import { EMBED_PREFIX, isEmbedded, isEmbedUrl } from '../session/embedded.ts'
import { fetchLabCore, fetchLabFor, fetchLabs, useLoadedLabs } from '../session/loaded-labs.ts'
import { showScenarioNotices } from '../session/scenario-notices.ts'
import {
  dismissAllNotices,
  interruptBorrowers,
  setSentence,
  setUndoHistory,
  showNotice,
  showTextNotice,
  useSession,
} from '../session/session.ts'
import { SYSTEM } from '../session/system.ts'
import { setViewEdits } from '../session/view-edits.ts'
import { selectView, setPreferences } from '../storage/preferences.ts'
import { updateProgress } from '../storage/progress.ts'
import { type SymptomKey, symptomKeys } from './symptom-routes.ts'

/** The page that the URL resolves to. */
export type Page =
  | { readonly kind: 'starting' }
  | { readonly kind: 'home' }
  | { readonly kind: 'lab' }
  | { readonly kind: 'task'; readonly lab: string }
  /** Without an `origin` to return to, the address says what is presented. */
  | { readonly kind: 'present'; readonly origin?: Page | undefined; readonly link?: string | undefined }
  | { readonly kind: 'glossary' }
  | { readonly kind: 'about' }
  | { readonly kind: 'course' }
  | { readonly kind: 'evening' }
  | { readonly kind: 'teachers' }
  | { readonly kind: 'drill' }
  | { readonly kind: 'symptom'; readonly name: SymptomKey | undefined }
  | { readonly kind: 'reflection' }
  | { readonly kind: 'missing'; readonly failure: unknown }
  | { readonly kind: 'unknown'; readonly name: string; readonly near: readonly string[] }

type ReadLab = Extract<ScenarioReadResult, { kind: 'lab' }>

export const usePage = create<{ readonly page: Page }>()(() => ({ page: { kind: 'starting' } }))

/** Incremented on each navigation, so that a slow load cannot overwrite a newer page. */
let navigationCount = 0
/** The history entry that the page shows. */
let shownEntryId: string | undefined

/** Shows the page for the URL now and on every change. Going back restores that history entry's run. */
export function startRouter(): void {
  keepEntryAcrossReloads()
  shownEntryId = getHistoryEntryId()
  void showCurrentRoute()
  persistCurrentRun()
  addEventListener('popstate', () => {
    if (getHistoryEntryId() === shownEntryId) return
    shownEntryId = getHistoryEntryId()
    saveCurrentRun()
    if (isEmbedUrl() !== isEmbedded) return location.reload()
    // Dismiss notices about the previous run.
    dismissAllNotices()
    if (useDialogs.getState().shown === 'share') closeDialog()
    void showCurrentRoute()
  })
}

/** Leaves the current run in its history entry and continues in a new one, so that Back returns to it. */
export function pushHistoryEntry(): void {
  // A link that is still opening must not make its own entry the active one when its first frame arrives.
  navigationCount += 1
  saveCurrentRun()
  history.pushState(null, '')
  shownEntryId = getHistoryEntryId()
  setActiveHistoryEntry(shownEntryId)
}

/** Resumes a run in a new history entry, with the rest of Play's state if this tab has saved it. */
export function resumeRun(lab: string, run: SavedRun): void {
  history.pushState(null, '', `#/${lab}`)
  const known = listSavedRuns().findLast((saved) => saved.run === run.run)
  saveRunForEntry(getHistoryEntryId(), { ...known, lessonStep: undefined, ...run })
  dispatchEvent(new PopStateEvent('popstate'))
}

/** Shows another address in place of this history entry, so that Back does not return to it. */
export function replaceRoute(link: string): void {
  history.replaceState(null, '', link)
  dispatchEvent(new PopStateEvent('popstate'))
}

/** One attempt to show an address. */
interface Visit {
  readonly link: string
  readonly entryId: string
  /** The run that this tab has saved for the history entry. It is newer than the address. */
  readonly saved: SavedRun | undefined
  /** False once a later navigation has begun. */
  readonly isCurrent: () => boolean
}

/** Shows the page for the current URL, restoring its saved run if there is one. */
export async function showCurrentRoute(): Promise<void> {
  const visit = beginVisit()
  const { link, saved, isCurrent } = visit
  const name = labIdInLink(link)
  if (name !== undefined) preloadLab(name)
  if (!isEmbedded && /[?&]slide=/.test(link) && (name === SYSTEM || labIds.includes(name ?? '')))
    return usePage.setState({ page: { kind: 'present' } })
  let openLesson: LessonOpener | undefined
  try {
    if (name !== undefined) openLesson = await loadLabOfVisit(name, visit)
  } catch (failure) {
    if (isCurrent()) usePage.setState({ page: { kind: 'missing', failure } })
    return
  }
  if (!isCurrent()) return
  const { labs } = useLoadedLabs.getState()
  const before = saved && parseSavedRun(saved, labs)
  const opened = before?.kind === 'lab' ? before : readLink(link, labs)
  // Rewrite the address, because a bookmark or an older link may contain private text that its run does not need.
  if (!isEmbedded && opened.kind === 'lab') writeAddress(link.slice(1))
  if (openLesson) {
    usePage.setState({ page: { kind: 'lab' } })
    void openLesson({ link, saved, opened }).then(() => activateEntry(visit))
  } else if (opened.kind !== 'lab') showOtherPage(opened, link)
  else if (!isEmbedded && /[?&](task|challenge)=/.test(link))
    usePage.setState({ page: { kind: 'task', lab: opened.shared.scenario.lab } })
  else showRun(visit, opened, opened === before)
}

/** Completes the address, and releases the run of the page that is being left. */
function beginVisit(): Visit {
  navigationCount += 1
  const navigationId = navigationCount
  const entryId = getHistoryEntryId()
  repairAddress()
  if (!isEmbedded) completeAddress()
  const link = isEmbedded ? location.hash.slice(EMBED_PREFIX.length) : readAddress()
  setActiveHistoryEntry(undefined)
  interruptBorrowers('leave')
  const saved = labIdInLink(link) === undefined ? undefined : getSavedRun(entryId)
  return { link, entryId, saved, isCurrent: () => navigationId === navigationCount }
}

/** Loads the lab, and its lesson if the visit is to that. For an unknown name, it loads all labs to suggest one. */
async function loadLabOfVisit(name: string, { link, saved }: Visit): Promise<LessonOpener | undefined> {
  const isLessonAddress = /[?&]lesson=/.test(link) || (name !== SYSTEM && link === `#/${name}`)
  const isLesson = !isEmbedded && (saved ? saved.lessonStep !== undefined : isLessonAddress)
  const [lab, opener] = await Promise.all([
    fetchLabFor(name, [link, saved?.run, saved?.origin?.run, saved?.replaced?.run].join('')),
    isLesson ? loadLessonOpener(name, { link, saved }) : undefined,
  ])
  if (!lab) await fetchLabs()
  return opener
}

/** Whether the page still shows the visit's lab. A presentation replaces it without a navigation. */
const isLabShown = ({ isCurrent }: Visit): boolean => isCurrent() && usePage.getState().page.kind === 'lab'

/** From now on, the address and the saved run follow the run. */
function activateEntry(visit: Visit): void {
  if (!isLabShown(visit) || isEmbedded) return
  setActiveHistoryEntry(visit.entryId)
  // The address of a restored run may be only the lab's, which opens the lesson.
  if (visit.saved) updateUrl()
}

/** Opens the visit's run, which is the saved one if `isRestored`, and otherwise the link's. */
function showRun(visit: Visit, opened: ReadLab, isRestored: boolean): void {
  const { link, saved } = visit
  const { lab } = opened.shared.scenario
  const isPlay = (saved ? `#${saved.run}` : link).split('?')[0] === `#/${lab}/${PLAY}`
  if (isPlay && !saved && !link.includes('?')) {
    selectView(lab, '')
    closeSideTool()
    setPreferences({ resultsTab: 'charts' })
  }
  const options = { ...parseDisplayOptions(link), ...(saved && { speed: undefined, picture: undefined }) }
  const play = saved?.playing ?? options.playing ?? opened.shared.position === undefined
  const origin = isRestored ? saved : { received: link.includes('?') ? link : undefined }
  const openOptions = { ...origin, play, captionAt: options.captionAt }
  const opening = showLab(opened, openOptions, isPlay ? PLAY : undefined)
  applyDisplayOptions(options)
  comparisonOrigin.current = saved?.comparisonOrigin
  setUndoHistory(saved && readUndoHistory(saved, useLoadedLabs.getState().labs))
  // A long run takes seconds to open, and an edit made meanwhile must survive a reload.
  const unsubscribe = useSession.subscribe(({ past }, before) => {
    if (past !== before.past && isLabShown(visit) && !isEmbedded) setActiveHistoryEntry(visit.entryId)
  })
  void opening.then(() => {
    unsubscribe()
    return finishOpening(visit, options)
  })
}

/** Opens what needs the run's first frame: Why and the walkthrough. */
async function finishOpening(visit: Visit, { since, walkthrough, why }: DisplayOptions): Promise<void> {
  if (visit.isCurrent() && why !== undefined && !isEmbedded) openSharedWhy(why)
  if (isLabShown(visit) && walkthrough) {
    // The walkthrough's link stays in the address, but the user can leave before it has loaded.
    if (!isEmbedded) saveRunAs(visit.entryId)
    await openWalkthrough({ incident: walkthrough, beat: 0, since, isShared: true })
  }
  activateEntry(visit)
}

function showOtherPage(target: Exclude<LinkTarget, { kind: 'lab' }>, link: string): void {
  if (isEmbedded) usePage.setState({ page: { kind: 'unknown', name: link, near: [] } })
  else if (target.kind === 'home') void showHome()
  else if (target.kind === 'symptom') showSymptom(target.name)
  else usePage.setState({ page: target.kind === 'page' ? { kind: target.page } : target })
}

/** Pages read their own fields from the address, so it is repaired in place. */
function repairAddress(): void {
  const repaired = repairLink(location.hash)
  if (repaired !== location.hash) history.replaceState(history.state, '', repaired)
}

const loadLessonOpener = async (id: string, route: Pick<Visit, 'link' | 'saved'>): Promise<LessonOpener | undefined> =>
  (await import('../lesson/lesson-route.ts')).loadLessonOpener(id, route)

/** Applies the display options of a shared link. Unsupported speeds are ignored. */
export function applyDisplayOptions({
  say,
  picture: viewKey,
  edits,
  speed,
  course,
  expanded = false,
  breakingPoints = false,
}: DisplayOptions): void {
  const { lab } = useSession.getState()
  const known = PLAYBACK_SPEEDS.find((item) => item === speed)
  setSentence(say)
  usePanels.setState({ isExpanded: expanded, showsBreakingPoints: breakingPoints })
  showCourseItem(course)
  if (lab && viewKey !== undefined) {
    selectView(lab.id, viewKey)
    setViewEdits(lab.id, viewKey, edits)
  }
  if (known !== undefined) setSpeed(known)
}

/** Opens the Why panel as a link's `why` describes it. */
function openSharedWhy(why: string): void {
  const [part = '', event] = why.split('~')
  usePanels.setState({ isWhyOpen: true })
  setPreferences({ guideOpen: true })
  if (part === WHY_SENTENCE) return
  if (!useSession.getState().lab?.partRegistry.names.includes(part))
    showTextNotice(`The link selects the transition ${quoteUntrusted(part)}, which this lab does not have.`)
  else if (Number.isSafeInteger(Number(event))) explainTransitionAt(part, Number(event))
  else explainTransition(part)
}

/** Returns the query string of the URL fragment. */
export const getHashQuery = (): string => location.hash.split('?')[1] ?? ''

function showSymptom(name: string): void {
  // Pause the previous run to free a CPU core for the symptom's simulations.
  suspendPlayback()
  usePage.setState({ page: { kind: 'symptom', name: symptomKeys.find((key) => key === name) } })
  scrollTo(0, 0)
}

/** The home page's run opens with calls already flowing. */
const HOME_START = { time: 3000, event: LAST_EVENT }

async function showHome(): Promise<void> {
  usePage.setState({ page: { kind: 'home' } })
  resetGoalsAndComparison()
  try {
    const [id = ''] = labIds
    preloadLab(id)
    const first = await fetchLabCore(id)
    if (!first || usePage.getState().page.kind !== 'home') return
    // The visitor causes the outage, so the preset's own is left out.
    const scenario = { ...presetScenario(first, undefined), acts: [] }
    void openSharedScenario(first, { scenario, position: HOME_START, breakpoints: [] }, { play: true, speed: 1 })
  } catch {
    showNotice(
      'The lab that runs on this page could not be loaded.',
      [],
      createRetryActions(() => void showCurrentRoute()),
    )
  }
}

/** Opens a scenario from a link or file and shows its warnings. `origin` is its preset if none matches. */
export function showLab(read: ReadLab, options: Partial<OpenOptions>, origin?: string): Promise<unknown> {
  const { shared } = read
  const lab = useLoadedLabs.getState().labs.find(({ id }) => id === shared.scenario.lab)
  if (!lab) throw new Error(`the link refers to a lab that is not loaded: ${shared.scenario.lab}`)
  updateProgress(lab.id, { opened: true })
  usePage.setState({ page: { kind: 'lab' } })
  const preset = options.preset ?? findMatchingPreset(lab, shared.scenario) ?? origin
  const opened = openSharedScenario(lab, shared, { ...options, preset })
  showScenarioNotices(read)
  return opened
}
