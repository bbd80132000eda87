import type { Millis } from '../../../base/units.ts'
import { useOtherRun } from '../session/other-run.ts'
import { selectPlayingSpeed, useSession } from '../session/session.ts'
import { holdPlaybackWhile, wakeScheduler } from './simulation-connection.ts'

/** How much wall-clock playback the run beside the user's may trail. */
const MAX_LAG: Millis = 150

function isTrailing(): boolean {
  const { frame: first } = useSession.getState()
  const speed = selectPlayingSpeed(useSession.getState())
  const { frame: second } = useOtherRun.getState()
  if (!first || !second) return true
  return second.stop?.by !== 'limit' && first.position.time - second.position.time > MAX_LAG * speed
}

/** Makes playback wait for the run beside the user's, until the returned function is called. */
export function followSlowerRun(): () => void {
  let isWaiting = false
  const release = holdPlaybackWhile(() => {
    isWaiting = isTrailing()
    return isWaiting
  })
  const unsubscribe = useOtherRun.subscribe(() => isWaiting && !isTrailing() && wakeScheduler())
  return () => {
    unsubscribe()
    release()
  }
}
