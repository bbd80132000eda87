import { type Session, useSession } from '../session/session.ts'
import { play, suspendPlayback } from './playback.ts'

/** Keeps every run paused until the result is called, which resumes the open run if that would be playing. */
export function keepPaused(): () => void {
  let suspended: Session['opened'] | undefined
  function suspend({ opened, playing }: Session): void {
    if (!playing) return
    suspended = opened
    suspendPlayback()
  }
  suspend(useSession.getState())
  const stop = useSession.subscribe(suspend)
  return () => {
    stop()
    if (suspended === useSession.getState().opened) play()
  }
}
