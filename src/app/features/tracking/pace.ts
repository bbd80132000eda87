import type { Millis } from '../../../base/units.ts'
import type { TrackedStop } from '../../../contract/play.ts'
import { type Session, useSession } from '../../state/session/session.ts'
import { useTrackedPath } from '../../state/session/tracked-path.ts'

/** Wall-clock time for which a stop is shown. Several stops often share one instant of virtual time. */
const STOP_TIME: Millis = 900
/** Playback time for which a finished path stays, after each of its stops has had its turn. */
const LINGER_TIME: Millis = 3000

/** The stops that the run has reached, or none once it has played on for a while after the outcome. */
function listReachedStops({ frame, speed }: Session): readonly TrackedStop[] {
  const stops = frame?.tracked ?? []
  const last = stops.at(-1)
  if (!frame || last?.outcome === undefined) return stops
  return (frame.position.time - last.at) / speed > stops.length * STOP_TIME + LINGER_TIME ? [] : stops
}

/** Tells paths apart. Their times cannot, because a paused run sends them all at once. */
const countSent = ({ frame, lab }: Session): number =>
  frame?.scenario.acts.filter((act) => act.do === lab?.play?.sendOne?.act && act.at <= frame.position.time).length ?? 0

/** Reveals the tracked stops one at a time, never ahead of the run. Returns the function that ends this. */
export function paceTrackedPath(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let sent = 0
  const show = (stops: readonly TrackedStop[]): void => {
    useTrackedPath.setState({ stops })
    clearTimeout(timer)
    timer = setTimeout(() => {
      timer = undefined
      update(useSession.getState())
    }, STOP_TIME)
  }
  const update = (session: Session): void => {
    const reached = listReachedStops(session)
    const shown = useTrackedPath.getState().stops.length
    const before = sent
    sent = reached.length === 0 ? 0 : countSent(session)
    if (sent !== before) show(reached.slice(0, 1))
    else if (reached.length < shown) show(reached)
    else if (reached.length > shown && timer === undefined) show(reached.slice(0, shown + 1))
  }
  update(useSession.getState())
  const unsubscribe = useSession.subscribe(update)
  return () => {
    unsubscribe()
    clearTimeout(timer)
    useTrackedPath.setState({ stops: [] })
  }
}
