import type { AnyLab } from '../../src/contract/lab.ts'
import type { BeatsQuery } from '../../src/explain/beats/index.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { loadNarrator } from '../../src/worker/beats-loader.ts'
import type { Incident } from '../../src/worker/protocol.ts'
import { Session } from '../../src/worker/session.ts'

/** Plays a scenario up to a time, in a session that can tell its incidents. */
export async function playForBeats(lab: AnyLab, scenario: Scenario, time: number): Promise<Session> {
  await loadNarrator(lab.id)
  const session = new Session([lab], () => 0)
  session.handle({ id: 0, kind: 'open', scenario, position: { time, event: Infinity } })
  return session
}

export const askBeats = (session: Session, query: BeatsQuery = {}): Incident =>
  session.handle({ id: 0, kind: 'beats', ...query }).incident!
