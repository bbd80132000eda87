import type { Millis } from '../../../../base/units.ts'
import type { Position } from '../../../../worker/protocol.ts'
import { useSession } from '../../session/session.ts'
import { play } from '../playback.ts'
import { sendCommand, steerPlayback } from '../simulation-connection.ts'

// These durations are in wall-clock time.
const MIN_TRAVEL: Millis = 1200
const MAX_TRAVEL: Millis = 2700
/** After hurrying, playback takes this long at the usual speed, so that the beat is seen to happen. */
const APPROACH: Millis = 900
/** How long a seek may run before it reports progress. */
const BUDGET: Millis = 50

/** A part of the way to a beat. */
interface Leg {
  readonly to: Position
  readonly speed: number
}

/** A short way is played in slow motion, and a long one in a hurry. Within a millisecond there is nothing to see. */
function planLegs(from: Millis, to: Position, usualSpeed: number): readonly Leg[] {
  const distance = to.time - from
  if (distance < 1) return []
  if (distance <= MAX_TRAVEL * usualSpeed) return [{ to, speed: Math.min(usualSpeed, distance / MIN_TRAVEL) }]
  const time = to.time - APPROACH * usualSpeed
  return [
    { to: { time, event: Infinity }, speed: (time - from) / (MAX_TRAVEL - APPROACH) },
    { to, speed: usualSpeed },
  ]
}

/** Resolves with false if playback was paused on the way. */
function playLeg({ to, speed }: Leg): Promise<boolean> {
  steerPlayback(to, speed)
  play()
  return new Promise((resolve) => {
    const unsubscribe = useSession.subscribe(({ frame, playing, walkthrough }) => {
      if (playing && walkthrough && frame && frame.position.time < to.time) return
      unsubscribe()
      resolve(playing)
    })
  })
}

/** Pauses, and goes to a position at once. */
export async function jumpTo(to: Position): Promise<void> {
  useSession.setState({ playing: false })
  steerPlayback(undefined)
  await sendCommand({ kind: 'go', to, jump: true, budget: BUDGET })
}

/** Plays to a position in one to three seconds, and pauses there. A pause on the way skips the rest. */
export async function playTo(to: Position, usualSpeed: number, signal: AbortSignal): Promise<void> {
  for (const leg of planLegs(useSession.getState().frame?.position.time ?? 0, to, usualSpeed))
    if (signal.aborted || !(await playLeg(leg))) break
  if (!signal.aborted) await jumpTo(to)
}
