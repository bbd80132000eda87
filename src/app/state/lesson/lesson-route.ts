import { parseDisplayOptions } from '../../../scenario/sharing/bookmark.ts'
import type { LinkTarget } from '../../../scenario/sharing/codec.ts'
import type { FileReadResult } from '../../../scenario/sharing/file.ts'
import type { SavedRun } from '../page/saved-run.ts'
import { setSpeed } from '../run/playback.ts'
import { fetchLabCore } from '../session/loaded-labs.ts'
import { setSentence, setUndoHistory, showNotice, showTextNotice } from '../session/session.ts'
import { fetchLesson, startLesson } from './lesson-player.ts'

/** An address that names a lesson, with the run that its history entry saved. */
interface LessonRoute {
  readonly link: string
  readonly saved: SavedRun | undefined
  /** The saved run, or else the link's. */
  readonly opened: LinkTarget | FileReadResult
}

/** Opens the step and run of a route. Resolves with the first frame. */
export type LessonOpener = (route: LessonRoute) => Promise<unknown>

/** Matches `#/gossip` and `#/gossip?lesson=3`, which describe no run. */
const STEP_ADDRESS = /^#\/[^/?]+(\?lesson=[^&]*(&end)?)?$/

/** Returns the index of the step that a link names. An unknown step is reported, and the saved step opens instead. */
function readStepIndex(link: string, count: number): number | undefined {
  const text = new URLSearchParams(link.split('?')[1]).get('lesson')
  const number = Number(text)
  if (Number.isInteger(number) && number >= 1 && number <= count) return number - 1
  if (text !== null) showNotice(`This lesson has no step “${text.slice(0, 20)}”.`, [`Its steps are 1 to ${count}.`])
  return undefined
}

/** Loads a lab and its lesson. Resolves to undefined for an unknown lab. */
export async function loadLessonOpener(id: string): Promise<LessonOpener | undefined> {
  const [lab, lesson] = await Promise.all([fetchLabCore(id), fetchLesson(id)])
  if (!lab || !lesson) return undefined
  return ({ link, saved, opened }) => {
    const index = saved?.lessonStep ?? readStepIndex(link, lesson.steps.length)
    if (opened.kind !== 'lab' || (!saved && STEP_ADDRESS.test(link))) return startLesson(lab, lesson, index)
    const frame = startLesson(lab, lesson, index, {
      shared: opened.shared,
      playing: saved?.playing,
      furthest: saved?.furthest,
    })
    setSentence(parseDisplayOptions(link).say)
    if (saved) {
      setSpeed(saved.speed)
      if (saved.undoHistory) setUndoHistory(saved.undoHistory)
    }
    for (const text of opened.notices) showTextNotice(text)
    return frame
  }
}
