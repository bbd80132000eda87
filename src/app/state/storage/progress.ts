import { create } from 'zustand'
import { mergeProgress } from '../../../course/answers/merge.ts'
import type { LabProgress, Progress } from '../../../course/answers/progress.ts'
import { progressSchema } from '../../../course/answers/stored-progress.ts'
import { dismissNotice, showNotice } from '../session/session.ts'
import { persistStore } from './storage.ts'

const emptyProgress: LabProgress = { opened: false, tourStep: -1, tourDone: false, seen: {} }

const noLastRun: Progress['left'] = { lab: '', link: '', at: 0 }

/** The progress store, persisted in local storage. */
export const useProgress = create<Progress>()(() => ({ labs: {}, left: noLastRun }))

/** Selects a lab's progress, with defaults filled in. */
export const selectLabProgress = (state: Progress, lab: string): LabProgress => ({
  ...emptyProgress,
  ...state.labs[lab],
})

/** Updates only the given fields, so that progress from other tabs is not overwritten. */
export function updateProgress(lab: string, change: Partial<LabProgress>): void {
  useProgress.setState(({ labs }) => ({ labs: { ...labs, [lab]: { ...labs[lab], ...change } } }))
}

let hasRequestedPersistence = false

/** Saves what the user wrote, and warns until storage has it. The first save asks the browser not to evict it. */
export function saveWork(lab: string, change: Partial<LabProgress>): void {
  updateProgress(lab, change)
  if (!isSaved())
    showNotice(
      'Your answer could not be saved.',
      ['Browser storage is full or disabled. Use Share to keep it as a link.'],
      [],
      'not-saved',
    )
  else if (!hasRequestedPersistence) {
    hasRequestedPersistence = true
    // The course page reports a refusal. The API is missing without HTTPS.
    navigator.storage?.persist?.().catch(() => false)
  }
}

/** Records that the references of these tasks have been on screen. */
export function recordShownReferences(lab: string, tasks: readonly string[]): void {
  const shown = useProgress.getState().labs[lab]?.referenceShown
  if (tasks.some((key) => !shown?.[key]))
    updateProgress(lab, { referenceShown: { ...shown, ...Object.fromEntries(tasks.map((key) => [key, true])) } })
}

/** Saves the most recent run so that the user can resume it. */
export const recordLastRun = (left: Progress['left']): void => useProgress.setState({ left })

let isSaved = (): boolean => true

/** Whether the browser has stored all progress. */
export const isProgressSaved = (): boolean => isSaved()

/** Takes over another tab's progress, except for the lesson step, which is local to each tab. */
function follow(mine: Progress, merged: Partial<Progress>): Progress {
  const labs = Object.entries(merged.labs ?? {}).map(([id, lab]) => {
    const { tourStep = lab.tourStep } = mine.labs[id] ?? {}
    return [id, tourStep === lab.tourStep ? lab : { ...lab, tourStep }]
  })
  return { ...mine, ...merged, labs: Object.fromEntries(labs) }
}

/** Loads and persists progress, and syncs it between tabs. */
export function persistProgress(): void {
  isSaved = persistStore(useProgress, 'setpoint.progress', progressSchema, {
    merge: (...copies) => mergeProgress({ reason: 'tab', time: Date.now() }, ...copies),
    follow,
  })
  useProgress.subscribe(() => isSaved() && dismissNotice('not-saved'))
}
