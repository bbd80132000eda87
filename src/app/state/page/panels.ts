import { create } from 'zustand'
import { PLAY } from '../../../contract/play.ts'
import { interruptBorrowers, subscribeToRun, useSession } from '../session/session.ts'
import { type ResultsTab, setPreferences, usePreferences } from '../storage/preferences.ts'

/** A tool that opens above Play's settings. */
export type SideTool = 'goals' | 'notes' | 'about'

/** What a phone's stage shows. Why covers it for as long as it is open. */
export type PhoneVisual = 'diagram' | 'picture' | 'results'

interface PanelState {
  readonly visual?: PhoneVisual | undefined
  /** Whether the results take the place of the stage's visuals. */
  readonly isExpanded?: boolean
  readonly isWhyOpen?: boolean
  /** The open tab's diagram did not fit the stage, so the results give way until the user leaves that tab. */
  readonly isStageCramped?: boolean
  /** It is not stored like the other tabs, because showing it starts a search. */
  readonly showsBreakingPoints?: boolean
  readonly tool?: SideTool | undefined
  /** The lab whose "About this lab" section is expanded. */
  readonly readMore?: string | undefined
  /** Key of the challenge that the Goals tool checks. */
  readonly challenge?: string
  /** The task or answer of the course that Play shows above its settings. It is part of the URL. */
  readonly course?: string | undefined
}

/** Panel state that is not persisted. */
export const usePanels = create<PanelState>()(() => ({}))

// An answer is about one instant of one run.
subscribeToRun(({ playing, opened, comparison }, before) => {
  const isNewlyCompared = comparison !== before.comparison && comparison.kind === 'settings'
  if ((playing && !before.playing) || opened !== before.opened || isNewlyCompared)
    usePanels.setState({ isWhyOpen: false })
})

export function showSideTool(tool: SideTool): void {
  // A walkthrough's beats have the tool's place.
  interruptBorrowers('takeover')
  usePanels.setState({ tool })
  showSettings()
}

export const closeSideTool = (): void => usePanels.setState({ tool: undefined })

/** Shows a task or answer of the course in place of the scenario's introduction, or removes it. */
export function showCourseItem(course: string | undefined): void {
  usePanels.setState({ course })
  if (course === undefined) return
  closeSideTool()
  showSettings()
  // The stacked layout starts with the diagram.
  scrollTo(0, 0)
}

/** Scrolls to the note above the settings, which a small window loses on the way to a slider. */
export function scrollToSummary(): void {
  scrollTo(0, 0)
  document.querySelector('#learning-column > .column-body')?.scrollTo(0, 0)
}

/** Opens the list of scenarios, which is below the settings, and scrolls to it. */
export function showScenarios(): void {
  const button = document.querySelector<HTMLElement>('.scenarios > button')
  button?.focus()
  if (button?.ariaExpanded === 'false') button.click()
}

/** Whether a phone leads with the picture, which has what Play's guide talks about. */
export function useLeadsWithPicture(): boolean {
  return useSession(({ design, lab, preset }) => preset === PLAY && !design && lab?.play !== undefined)
}

/** A phone opens with `opening`, unless the link has an expanded timeline or the breaking points. */
export function selectVisual(
  { isWhyOpen, isExpanded, visual, showsBreakingPoints }: PanelState,
  opening: PhoneVisual = 'diagram',
): PhoneVisual {
  if (isWhyOpen) return 'results'
  return visual ?? (isExpanded || showsBreakingPoints ? 'results' : opening)
}

export const showVisual = (visual: PhoneVisual): void => usePanels.setState({ visual, isWhyOpen: false })

/** Reveals a tab of the right column. */
export function showResultsTab(tab: ResultsTab | 'why' | 'breaking-points'): void {
  if (tab === 'why') usePanels.setState({ isWhyOpen: true })
  else showVisual('results')
  usePanels.setState({ showsBreakingPoints: tab === 'breaking-points' })
  setPreferences({ resultsTab: tab === 'why' || tab === 'breaking-points' ? 'charts' : tab, guideOpen: true })
  // A tablet's page scrolls below a tall view.
  document.querySelector('.stacked main > #results-column')?.scrollIntoView()
}

export const showSettings = (): void => setPreferences({ controlsOpen: true })

/** Collapses both side columns, or expands them if both are collapsed. */
export function togglePanels(): void {
  const { controlsOpen, guideOpen } = usePreferences.getState()
  const open = !controlsOpen && !guideOpen
  setPreferences({ controlsOpen: open, guideOpen: open })
}
