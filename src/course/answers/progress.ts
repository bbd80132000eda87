import type { ParamValues } from '../../contract/param.ts'
import type { TaskWork } from './task-work.ts'

/** An answer or design that is no longer in its editor. Field names are part of the storage format. */
export interface EarlierVersion {
  readonly answer: ParamValues
  /** When it was set aside, in milliseconds since the epoch, or 0 if that is unknown. */
  readonly time: number
  /** `edited` stands for edits of an answer that is not the user's own, such as that of a link. */
  readonly reason: 'replaced' | 'edited' | 'backup' | 'tab'
  readonly afterReference?: TaskWork['afterReference']
}

/** The user's progress in one lab. Field names are part of the storage format. */
export interface LabProgress {
  readonly opened: boolean
  /** Set once the user has followed the lab's guide in Play to its conclusion. */
  readonly guideDone?: boolean
  /** Index of the lesson step that the user last opened, or -1. It may be out of range if the lesson has changed. */
  readonly tourStep: number
  /** Whether the user has visited every step of the lesson. */
  readonly tourDone: boolean
  /** The visited steps, by key. If it is absent, the steps up to `tourStep` count as visited. */
  readonly visited?: Readonly<Record<string, boolean>>
  /** The steps whose goal the user has met, by key. */
  readonly goalsMet?: Readonly<Record<string, boolean>>
  /** The lesson's steps at the last visit, so that a merge need not load the lesson. */
  readonly steps?: readonly { readonly key: string; readonly hasGoal: boolean }[]
  /**
   * Index of the first step whose goal is unmet, or -1. It is absent from the progress of releases that recorded no
   * goals.
   */
  readonly openGoal?: number
  /** Presets whose guided playback the user has finished. They no longer pause automatically. */
  readonly seen: Readonly<Record<string, boolean>>
  /** The work on tasks, challenges, design challenges and drills, by key. */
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

/** The user's progress in all labs. Drills count as the lab `drill`. */
export interface Progress {
  readonly labs: Readonly<Record<string, Partial<LabProgress>>>
  /** The name that the user's backups carry. */
  readonly name?: string
  /** The most recent run: its lab, link fragment and virtual time, and the shared link from which it began. */
  readonly left: {
    readonly lab: string
    readonly link: string
    readonly at: number
    readonly received?: string | undefined
  }
}

/** Whether every step of the lesson has been visited, and every goal met. */
export const isLessonDone = ({ tourDone = false, openGoal = -1 }: Partial<LabProgress>): boolean =>
  tourDone && openGoal < 0

/** Derives `tourDone` and `openGoal`. A finished lesson stays finished, even if it has gained a goal since. */
export function deriveLessonState(progress: Partial<LabProgress>): Partial<LabProgress> {
  const { steps, tourDone, visited, goalsMet } = progress
  if (!steps) return progress
  return {
    ...progress,
    tourDone: tourDone || steps.every(({ key }) => visited?.[key]),
    openGoal: isLessonDone(progress) ? -1 : steps.findIndex(({ key, hasGoal }) => hasGoal && !goalsMet?.[key]),
  }
}
