// Importing this module starts the application's stores from browser storage, as a page load does.
import { notebookToMarkdown, parseMarkdownNotes } from '../../src/app/features/notebook/notebook-text.ts'
import { importNotes, useNotes } from '../../src/app/features/notebook/store.ts'
import { editSequence, useSequences } from '../../src/app/features/present/store.ts'
import { savedSymptomInputs } from '../../src/app/features/symptoms/store.ts'
import { getHistoryEntryId, getSavedRun, saveRunForEntry } from '../../src/app/state/history.ts'
import { persistPreferences, setPreferences, usePreferences } from '../../src/app/state/preferences.ts'
import { persistProgress, recordLastRun, updateProgress, useProgress } from '../../src/app/state/progress.ts'
import {
  sampleLastRun,
  sampleLesson,
  sampleNote,
  samplePreferences,
  sampleProgress,
  sampleSequence,
  sampleSystem,
  sampleTabRun,
} from './samples.ts'

persistPreferences()
persistProgress()

// The page loads these on demand, after progress.
const { addSystem, useSavedSystems } = await import('../../src/app/features/system/store.ts')
const { restoreBackup, serializeBackup } = await import('../../src/app/features/backup/backup-file.ts')

/** Saves every sample through the application's actions. */
export function saveSamples(): void {
  // Only changes are stored, and the columns are open by default.
  setPreferences({ controlsOpen: false, guideOpen: false })
  setPreferences(samplePreferences)
  updateProgress('circuit-breaker', sampleProgress)
  recordLastRun(sampleLastRun)
  useSequences.setState({ chosen: 'lecture' })
  editSequence(sampleSequence)
  importNotes([sampleNote])
  savedSymptomInputs.setState({ 'retry-storm': 'rate=50' })
  saveRunForEntry(getHistoryEntryId(), sampleTabRun)
}

/** Saves a system with an unfinished draft, and an unfinished lesson. */
export function saveWorkInProgress(): void {
  addSystem('Checkout', sampleSystem)
  updateProgress('rate-limiting', sampleLesson)
}

/** The systems and the unfinished lesson that the application currently holds. */
export const loadedWorkInProgress = (): Record<string, unknown> => ({
  systems: useSavedSystems.getState().all,
  lesson: useProgress.getState().labs['rate-limiting'],
})

/** The data that the application currently holds. */
export const loadedData = (): Record<string, unknown> => ({
  preferences: usePreferences.getState(),
  progress: useProgress.getState().labs['circuit-breaker'],
  lastRun: useProgress.getState().left,
  sequences: Object.values(useSequences.getState().all),
  notes: useNotes.getState().notebook,
  symptomInputs: savedSymptomInputs.getState(),
  tabRun: getSavedRun(getHistoryEntryId()),
})

export const exportBackupFile = (): object => JSON.parse(serializeBackup())

export const importBackupFile = (backup: object): unknown => restoreBackup(JSON.stringify(backup))

export const exportMarkdownFile = (): string =>
  notebookToMarkdown(useNotes.getState().notebook, 'https://example.org/', 0)

export const importMarkdownFile = (markdown: string): unknown => importNotes(parseMarkdownNotes(markdown, 0))
