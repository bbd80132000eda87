import { quoteUntrusted } from '../../scenario/notice.ts'
import { DRILL } from '../answers/drill-work.ts'
import { decodeAnswer, isAfterReference } from '../answers/task-link.ts'
import { challengeTaskKey } from '../model/challenge-key.ts'
import type { Course } from '../model/task-kinds.ts'
import { readDrill } from './drills.ts'
import { unwrap } from './link-text.ts'
import { describeUnknownTask, type Origin, type Submission, unreadable } from './submission.ts'

const TASK_LINK = /(?:#\/?|^\/)([\w-]+)\/?\?(.*)/

/** Reads one link. `course` has only those challenges that are assigned. */
export function readLink(course: Course, origin: Origin, link: string): Submission {
  const [, id = '', rest] = TASK_LINK.exec(unwrap(link)) ?? []
  const query = new URLSearchParams(rest)
  if (id === DRILL) return readDrill(origin, query.get('d') ?? '')
  const challenge = query.get('challenge')
  const key = challenge === null ? query.get('task') : challengeTaskKey(challenge)
  if (key === null)
    return unreadable(origin, 'This is not a link to a task. Ask for the link from Share on the task’s page.')
  const about = course.find(({ lab, task }) => lab.id === id && task.key === key)
  if (!about && challenge !== null) {
    const note = `The challenge ${quoteUntrusted(`${id}/${challenge}`)} is not assigned. To check it, use --challenge.`
    return { ...unreadable(origin, note), isUnassignedChallenge: true }
  }
  if (!about) return unreadable(origin, describeUnknownTask(id, key))
  const packed = query.get('answer')
  if (packed === null)
    return { ...origin, about, candidates: [], note: 'This link has no answer. Ask for the link from Share.' }
  const { answer, problems } = decodeAnswer(about.lab, about.task, packed)
  if (!answer) return unreadable(origin, `The answer in this link cannot be opened. ${problems.join(' ')}`, about)
  const candidates = [{ answer, afterReference: isAfterReference(query) }]
  return { ...origin, about, candidates, ...(problems.length > 0 && { note: problems.join(' ') }) }
}
