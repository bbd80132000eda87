import type { Command, Incident } from '../../../../worker/protocol.ts'
import { findPreset } from '../../session/scenario-edits.ts'
import { useSession } from '../../session/session.ts'
import { listScheduledActs } from '../inspection.ts'
import { sendCommand } from '../simulation-connection.ts'

/** Asks for the beats of the incident at a time, or of the latest. Resolves with nothing if the query fails or is cancelled. */
export async function requestIncident(
  period: Pick<Extract<Command, { kind: 'beats' }>, 'at' | 'until'> = {},
  isShared = false,
): Promise<Incident | undefined> {
  const { lab, preset } = useSession.getState()
  const scheduled = isShared ? 'unknown' : [...(findPreset(lab, preset)?.acts ?? []), ...listScheduledActs()]
  let incident: Incident | undefined
  // The command's promise also waits for other unfinished queries, and then has the last one's frame.
  const unsubscribe = useSession.subscribe(({ frame }, before) => {
    if (frame !== before.frame) incident = frame?.incident ?? incident
  })
  await sendCommand({ kind: 'beats', scheduled, ...period })
  unsubscribe()
  return incident
}
