import type { Frame } from '../../src/worker/protocol.ts'
import { Session } from '../../src/worker/session.ts'
import { openLink } from '../explain/ask-beats.ts'

/** The frame with which a link opens. */
export async function frameAt(link: string): Promise<Frame> {
  const { lab, scenario, time } = await openLink(link)
  const position = { time, event: Infinity }
  const detail = { from: 0, to: time, points: 100 }
  return new Session([lab], () => 0).handle({ id: 1, kind: 'open', scenario, position, budget: Infinity, detail })
}
