import { withDisplayOptions } from '../../../../scenario/sharing/bookmark.ts'
import { toAbsoluteUrl } from '../../../state/page/bookmark.ts'
import { encodeLinkIfShort, toSharedScenario } from '../../../state/page/history.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { useSession } from '../../../state/session/session.ts'

/**
 * Returns the current run's URL. It is empty before the first frame, and undefined if the run is too long for a link.
 */
export function currentRunUrl(withPosition: boolean, say: string | undefined): string | undefined {
  const shared = toSharedScenario(useSession.getState())
  if (!shared) return ''
  const { position: _, ...fromStart } = shared
  const fragment = encodeLinkIfShort(withPosition ? shared : fromStart)
  const { active } = useLesson.getState()
  return fragment && toAbsoluteUrl(withDisplayOptions(fragment, { say, lesson: active && active.index + 1 }))
}
