import type { Millis } from '../../../../base/units.ts'
import type { TrackedStop } from '../../../../contract/play.ts'
import { type Session, subscribeToRun, useSession } from '../../../state/session/session.ts'
import { useTrackedPath } from '../../../state/session/tracked-path.ts'

/** Wall-clock time for which a stop is shown. Several stops often share one instant of virtual time. */
const STOP_TIME: Millis = 900
/** Playback time for which a finished path stays, after each of its stops has had its turn. */
const LINGER_TIME: Millis = 3000
/** The most playback time between two frames. */
const MAX_STEP_TIME: Millis = 250

/** The stops that the run has reached, or none once it has played on for a while after the outcome. */
function listReachedStops({ frame, speed }: Session): readonly TrackedStop[] {
  const stops = frame?.tracked ?? []
  const last = stops.at(-1)
  if (!frame || last?.outcome === undefined) return stops
  return (frame.position.time - last.at) / speed > stops.length * STOP_TIME + LINGER_TIME ? [] : stops
}

/** Whether the path ended before the latest step of playback, so that the run can have got here only by a seek. */
function hasEndedEarlier({ frame, speed }: Session): boolean {
  const last = frame?.tracked?.at(-1)
  return frame !== undefined && last?.outcome !== undefined && (frame.position.time - last.at) / speed > MAX_STEP_TIME
}

/** Tells paths apart. Their times cannot, because a paused run sends them all at once. */
const countSent = ({ frame, lab }: Session): number =>
  frame?.scenario.acts.filter((act) => act.do === lab?.play?.sendOne?.act && act.at <= frame.position.time).length ?? 0

/** Reveals the tracked stops one at a time, never ahead of the run. Returns the function that ends this. */
export function paceTrackedPath(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let sent = 0
  let time = 0
  /** A path that a seek or a link has skipped over would be read as happening now. */
  let isSkipped = false
  const show = (stops: readonly TrackedStop[]): void => {
    useTrackedPath.setState({ stops })
    clearTimeout(timer)
    timer = setTimeout(() => {
      timer = undefined
      update(useSession.getState())
    }, STOP_TIME)
  }
  const update = (session: Session): void => {
    const now = session.frame?.position.time ?? 0
    const isNewPath = sent !== countSent(session)
    if (isNewPath || now < time) isSkipped = hasEndedEarlier(session)
    sent = countSent(session)
    time = now
    const reached = isSkipped ? [] : listReachedStops(session)
    const shown = useTrackedPath.getState().stops.length
    if (isNewPath) show(reached.slice(0, 1))
    else if (reached.length < shown) show(reached)
    else if (reached.length > shown && timer === undefined) show(reached.slice(0, shown + 1))
  }
  update(useSession.getState())
  const unsubscribe = subscribeToRun(update)
  return () => {
    unsubscribe()
    clearTimeout(timer)
    useTrackedPath.setState({ stops: [] })
  }
}
