import type { AnyLab } from '../../../../contract/lab.ts'
import { playLink } from '../../../state/page/lab-links.ts'
import { pushHistoryEntry, showCurrentRoute, usePage } from '../../../state/routing/navigation.ts'
import { dismissAllNotices, useSession } from '../../../state/session/session.ts'

/** Returns the lab on screen. The home page's run is not one. */
export const getOpenLab = (): AnyLab | undefined =>
  usePage.getState().page.kind === 'lab' ? useSession.getState().lab : undefined

/** Navigates to a lab's Play tab, unless the lab is on screen. Resolves when the session has the lab. */
export async function openLab({ id }: AnyLab): Promise<void> {
  if (getOpenLab()?.id === id) return
  pushHistoryEntry()
  history.replaceState(history.state, '', playLink(id))
  dismissAllNotices()
  await showCurrentRoute()
}
