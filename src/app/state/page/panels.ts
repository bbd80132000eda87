import { create } from 'zustand'
import { type Preferences, type ResultsTab, setPreferences, usePreferences } from '../storage/preferences.ts'

/** A tool that opens above Play's settings. */
export type SideTool = 'goals' | 'notes' | 'about'

interface PanelState {
  readonly tool?: SideTool | undefined
  /** The lab whose "Read more" section is expanded. */
  readonly readMore?: string | undefined
  /** Key of the challenge that the Goals tool checks. */
  readonly challenge?: string
  /** The task or answer of the course that Play shows above its settings. It is part of the URL. */
  readonly course?: string | undefined
}

/** Panel state that is not persisted. */
export const usePanels = create<PanelState>()(() => ({}))

/** Windows that are too small for three columns stack them instead. */
export const STACKED_LAYOUT_QUERY = '(max-width: 1023px), (max-height: 479px)'

/** Returns the right column's tab. Falls back to `guideTab`, where earlier releases stored the Why and Log tabs. */
export const selectResultsTab = ({ resultsTab, guideTab }: Preferences): ResultsTab =>
  resultsTab ?? (guideTab === 'why' || guideTab === 'log' ? guideTab : 'charts')

function scrollToColumn(id: string): void {
  if (matchMedia(STACKED_LAYOUT_QUERY).matches) document.getElementById(id)?.scrollIntoView()
}

export function showSideTool(tool: SideTool): void {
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

/** Reveals a tab of the right column. */
export function showResultsTab(resultsTab: ResultsTab): void {
  setPreferences({ resultsTab, guideOpen: true })
  scrollToColumn('results-column')
}

export const showSettings = (): void => setPreferences({ controlsOpen: true })

/** Collapses both side columns, or expands them if both are collapsed. */
export function togglePanels(): void {
  const { controlsOpen, guideOpen } = usePreferences.getState()
  const open = !controlsOpen && !guideOpen
  setPreferences({ controlsOpen: open, guideOpen: open })
}
