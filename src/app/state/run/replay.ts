import type { Millis } from '../../../base/units.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Command } from '../../../worker/protocol.ts'
import { releaseDisplayClock, stepDisplayClock } from '../../ui/display-clock.ts'
import { type Session, useSession } from '../session/session.ts'
import { useBaselineRun } from './baseline-store.ts'
import { useRunB } from './compare.ts'
import { divertCommands, refreshFrameDetail, sendCommand } from './simulation-connection.ts'

/** Wall-clock time that the worker may simulate before it reports back. */
const BUDGET: Millis = 50
/** Long enough for a diagram to show the frame after a jump, which its flash limiter would hold back. */
const SETTLING_TIME: Millis = 2000

/** Shows the run at a time, and resolves once every run on screen is there. Showing a time again lets diagrams settle. */
type ShowAt = (time: Millis) => Promise<void>

/**
 * Shows a copy of the current run, which looks as if it played at `speed` but moves only when `work` says so.
 * The copy has its own worker, so the user's run is untouched. It is back on screen as soon as `signal` aborts.
 */
export async function replayRun(
  speed: number,
  signal: AbortSignal,
  work: (showAt: ShowAt) => Promise<void>,
): Promise<void> {
  signal.throwIfAborted()
  const saved = useSession.getState()
  const scenario = saved.frame?.scenario
  if (!scenario) throw new Error('the run has not started')
  const ending = new AbortController()
  const ended = new Promise<never>((_, reject) => {
    ending.signal.addEventListener('abort', () => reject(ending.signal.reason))
  })
  const reconnect = divertCommands((failure) => ending.abort(failure))
  signal.addEventListener('abort', () => ending.abort(signal.reason), { signal: ending.signal })
  ending.signal.addEventListener('abort', () => {
    reconnect()
    restore(saved)
  })
  let shown: Millis | undefined
  const showAt: ShowAt = async (time) => {
    ending.signal.throwIfAborted()
    const position = { time, event: LAST_EVENT }
    const command: Command =
      shown === undefined
        ? { kind: 'open', scenario, position }
        : { kind: 'go', to: position, jump: true, budget: BUDGET }
    stepDisplayClock(shown === undefined || shown === time ? SETTLING_TIME : (time - shown) / speed)
    shown = time
    const frame = await Promise.race([sendCommand(command), ended])
    if (frame.error !== undefined) throw new Error(frame.error)
    await Promise.race([waitForFollowers(frame.position.time, ending.signal), ended])
  }
  useSession.setState({ isReplaying: true, playing: true, speed, stop: undefined, cursor: undefined })
  try {
    await Promise.race([work(showAt), ended])
  } finally {
    ending.abort()
  }
}

function restore(saved: Session): void {
  stepDisplayClock(SETTLING_TIME)
  releaseDisplayClock()
  // These fields belong to the components on screen, which may have changed meanwhile.
  useSession.setState(({ scopes, labView }) => ({ ...saved, scopes, labView }), true)
  if (useSession.getState().scopes !== saved.scopes) refreshFrameDetail()
}

/** Resolves when the second run of a comparison, if there is one, has reached a time. */
function waitForFollowers(time: Millis, signal: AbortSignal): Promise<void> {
  const followers = [useRunB, useBaselineRun]
  const hasArrived = ({ lab, frame }: Session): boolean =>
    !lab || frame?.stop?.by === 'limit' || (frame?.position.time === time && !frame.underway)
  return new Promise((resolve) => {
    const check = (): void => {
      if (!signal.aborted && !followers.every((run) => hasArrived(run.getState()))) return
      for (const unsubscribe of subscriptions) unsubscribe()
      resolve()
    }
    const subscriptions = followers.map((run) => run.subscribe(check))
    check()
  })
}
