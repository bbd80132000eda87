import { withDisplayOptions } from '../../../../scenario/sharing/bookmark.ts'
import { toAbsoluteUrl } from '../../../state/page/bookmark.ts'
import { encodeLinkIfShort, toOpening, toSharedScenario } from '../../../state/page/history.ts'
import { useSession } from '../../../state/session/session.ts'

/**
 * Returns the URL of the current run and view, paused at its position or else playing. It is empty before the first frame,
 * and undefined if the run is too long for a link.
 */
export function currentRunUrl(paused: boolean, say: string | undefined): string | undefined {
  const current = toSharedScenario(useSession.getState())
  if (!current) return ''
  const { shared, options } = toOpening(current, !paused)
  const fragment = encodeLinkIfShort(shared)
  return fragment && toAbsoluteUrl(withDisplayOptions(fragment, { ...options, say }))
}
