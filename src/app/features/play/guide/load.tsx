import { useEffect } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { holdPlaybackWhile } from '../../../state/run/simulation-connection.ts'
import { type Session, selectGuide, useSession } from '../../../state/session/session.ts'
import { hasStops, usePreferences } from '../../../state/storage/preferences.ts'
import { afterFirstPicture } from '../../../ui/first-picture.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { loadModule } from '../../../ui/module-loading.ts'

export const GuideBar = lazyComponent('The guide', () => import('./GuideBar.tsx'))

/** The bar stays from an action's first stop to its last, so that Continue keeps its place and the focus. */
export function selectShowsGuide(session: Session): boolean {
  const guide = selectGuide(session)
  return guide?.place !== undefined && (guide.stop !== undefined || session.playing)
}

/** Runs the guide while a lab's Play tab is shown. If its code cannot be loaded, the run plays without stops. */
export function useGuide(lab: AnyLab | undefined): void {
  const id = lab?.play?.experiment && lab.id
  useEffect(() => {
    if (!id) return undefined
    const controller = new AbortController()
    // On a slow connection, the user can act before the code has come. The run must then not pass its stops.
    const release = holdPlaybackWhile(
      () => useSession.getState().past.length > 0 && hasStops(usePreferences.getState(), id),
    )
    afterFirstPicture(() =>
      Promise.all([loadModule(() => import('../../../state/run/guide/index.ts')), GuideBar.preload()]),
    )
      .then(([{ startGuide }]) => startGuide(controller.signal))
      .then(release, release)
    return () => {
      controller.abort()
      release()
    }
  }, [id])
}
