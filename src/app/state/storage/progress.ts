import * as v from 'valibot'
import { create } from 'zustand'
import { dictionary, optionalFields } from '../../../base/salvage.ts'
import type { ParamValues } from '../../../contract/param.ts'
import {
  DRILL_WORK_VERSION,
  type DrillRecord,
  type DrillWork,
  drillWorkSchema,
} from '../../../course/answers/drill-work.ts'
import { type TaskWork, taskWorkSchema, valuesSchema } from '../../../course/answers/task-work.ts'
import { showNotice } from '../session/session.ts'
import { persistStore } from './storage.ts'

type Solution = ParamValues

/** An answer or design that is no longer in its editor. Field names are part of the storage format. */
export interface EarlierVersion {
  readonly answer: ParamValues
  /** When it was set aside, in milliseconds since the epoch. */
  readonly time: number
  /** `edited` stands for edits of an answer that is not the user's own, such as that of a link. */
  readonly reason: 'replaced' | 'edited' | 'backup'
  readonly afterReference?: TaskWork['afterReference']
}

/** The user's progress in one lab. Field names are part of the storage format. */
export interface LabProgress {
  readonly opened: boolean
  /** The settings that solved a challenge, by its key. */
  readonly solved: Readonly<Record<string, Solution>>
  /** Index of the lesson step that the user last opened, or -1. It may be out of range if the lesson has changed. */
  readonly tourStep: number
  /** Whether the user has visited every step of the lesson. */
  readonly tourDone: boolean
  /** The visited steps, by key. If it is absent, the steps up to `tourStep` count as visited. */
  readonly visited?: Readonly<Record<string, boolean>>
  /** The steps whose goal the user has met, by key. */
  readonly goalsMet?: Readonly<Record<string, boolean>>
  /** Index of the first step whose goal is unmet, or -1. It is absent from the progress of releases that recorded no goals. */
  readonly openGoal?: number
  /** Presets whose guided playback the user has finished. They no longer pause automatically. */
  readonly seen: Readonly<Record<string, boolean>>
  /** The design that passed a task, by its key. */
  readonly designs: Readonly<Record<string, string>>
  /** The work on tasks and design challenges, by key. */
  readonly tasks?: Readonly<Record<string, TaskWork>>
  /** The tasks whose reference has been on screen, by key. */
  readonly referenceShown?: Readonly<Record<string, boolean>>
  /** Earlier versions, newest first, by the key of their task, or under `design` for the lab's design editor. */
  readonly earlier?: Readonly<Record<string, readonly EarlierVersion[]>>
  /** The editor's text. `draftOver` is the design that was running when it was typed. */
  readonly draft?: string
  readonly draftOver?: string
  /** The user's drafts for the lab's other designable components, by component title. */
  readonly drafts?: Readonly<Record<string, string>>
}

/** The user's progress in all labs. */
export interface Progress {
  readonly labs: Readonly<Record<string, Partial<LabProgress>>>
  readonly drills?: DrillWork
  /** The name that the user's backups carry. */
  readonly name?: string
  /** The most recent run: its lab, link fragment and virtual time. */
  readonly left: { readonly lab: string; readonly link: string; readonly at: number }
}

const emptyProgress: LabProgress = { opened: false, solved: {}, tourStep: -1, tourDone: false, seen: {}, designs: {} }

const noLastRun: Progress['left'] = { lab: '', link: '', at: 0 }

/** The progress store, persisted in local storage. */
export const useProgress = create<Progress>()(() => ({ labs: {}, left: noLastRun }))

/** Selects a lab's progress, with defaults filled in. */
export const selectLabProgress = (state: Progress, lab: string): LabProgress => ({
  ...emptyProgress,
  ...state.labs[lab],
})

/** Whether every step of the lesson has been visited, and every goal met. */
export const isLessonDone = ({ tourDone, openGoal = -1 }: LabProgress): boolean => tourDone && openGoal < 0

/** Updates only the given fields, so that progress from other tabs is not overwritten. */
export function updateProgress(lab: string, change: Partial<LabProgress>): void {
  useProgress.setState(({ labs }) => ({ labs: { ...labs, [lab]: { ...labs[lab], ...change } } }))
}

/** Saves the settings that solved a challenge, and warns if storage fails. */
export function recordSolvedChallenge(lab: string, challenge: string, settings: Solution): void {
  const { solved } = selectLabProgress(useProgress.getState(), lab)
  updateProgress(lab, { solved: { ...solved, [challenge]: settings } })
  if (!isSaved()) showNotice('Solved, but your progress could not be saved.', ['Browser storage is full or disabled.'])
}

/** Records that the references of these tasks have been on screen. */
export function recordShownReferences(lab: string, tasks: readonly string[]): void {
  const shown = useProgress.getState().labs[lab]?.referenceShown
  if (tasks.some((key) => !shown?.[key]))
    updateProgress(lab, { referenceShown: { ...shown, ...Object.fromEntries(tasks.map((key) => [key, true])) } })
}

/** Saves the work on one drill. */
export function recordDrill(id: string, record: DrillRecord): void {
  useProgress.setState(({ drills }) => ({
    drills: { version: DRILL_WORK_VERSION, records: { ...drills?.records, [id]: record } },
  }))
}

/** Saves the most recent run so that the user can resume it. */
export const recordLastRun = (left: Progress['left']): void => useProgress.setState({ left })

let isSaved = (): boolean => true

/** Whether the browser has stored all progress. */
export const isProgressSaved = (): boolean => isSaved()

/** Progress in browser storage and in backups. */
export const progressSchema = optionalFields<Progress>({
  labs: dictionary(
    optionalFields<LabProgress>({
      opened: v.boolean(),
      solved: dictionary(valuesSchema),
      tourStep: v.number(),
      tourDone: v.boolean(),
      visited: dictionary(v.boolean()),
      goalsMet: dictionary(v.boolean()),
      openGoal: v.number(),
      seen: dictionary(v.boolean()),
      designs: dictionary(v.string()),
      tasks: taskWorkSchema,
      referenceShown: dictionary(v.boolean()),
      earlier: dictionary(
        v.array(
          v.looseObject({
            answer: valuesSchema,
            time: v.number(),
            reason: v.picklist(['replaced', 'edited', 'backup']),
            afterReference: v.optional(v.boolean()),
          }),
        ),
      ),
      draft: v.string(),
      draftOver: v.string(),
      drafts: dictionary(v.string()),
    }),
  ),
  drills: drillWorkSchema,
  name: v.string(),
  left: v.looseObject({
    lab: v.optional(v.string(), ''),
    link: v.optional(v.string(), ''),
    at: v.optional(v.number(), 0),
  }),
})

/** Loads and persists progress, and syncs it between tabs. The lesson step stays local to each tab. */
export function persistProgress(): void {
  isSaved = persistStore(useProgress, 'setpoint.progress', progressSchema, ({ labs }, others) => ({
    ...others,
    labs: Object.fromEntries(
      Object.entries(others.labs ?? {}).map(([lab, stored]) => {
        const { tourStep = stored.tourStep ?? -1 } = labs[lab] ?? {}
        return [lab, { ...stored, tourStep }]
      }),
    ),
  }))
}
