import type { Frame } from '../../../../worker/protocol.ts'
import { pause, play } from '../../../state/run/playback.ts'
import { triggerAction } from '../../../state/run/run.ts'
import { subscribeToRun, useSession } from '../../../state/session/session.ts'

const hasOutcome = (frame: Frame | undefined): boolean => frame?.tracked?.at(-1)?.outcome !== undefined

/** Sends one request or message. A paused run plays until it has an outcome, and then pauses again. */
export async function sendOne(act: string): Promise<void> {
  const { playing: wasPlaying, opened } = useSession.getState()
  const sent = await triggerAction(act)
  if (wasPlaying || hasOutcome(sent)) return
  play()
  const unsubscribe = subscribeToRun((session) => {
    const isInterrupted = !session.playing || session.opened !== opened
    if (!isInterrupted && !hasOutcome(session.frame)) return
    unsubscribe()
    if (!isInterrupted) pause()
  })
}
