import type { Millis } from '../../../src/base/units.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { system } from '../../../src/system/lab.ts'
import type { Command, Frame } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { compile, start } from '../run.ts'

export function caption(text: string, until: Millis, acts: readonly PlannedAct[] = []): string {
  const { lab, simulation } = start(text, { acts }).until(until)
  return readCaption(lab, simulation as never).text
}

/** Asks Why about a transition, or else about the caption. */
export function askWhy(text: string, until: Millis, part?: string, acts: readonly PlannedAct[] = []) {
  const scenario = specScenario(compile(text))
  const session = new Session([system], () => 0)
  const send = (command: Command): Frame => session.handle({ ...command, id: 0 })
  send({ kind: 'open', scenario: { ...scenario, acts: [...scenario.acts, ...acts].sort((a, b) => a.at - b.at) } })
  send({ kind: 'go', to: { time: until, event: Infinity }, budget: 1e9, jump: true })
  return send({ kind: 'why', part }).why!
}

/** Returns the path to the root cause of a transition's last occurrence. */
export const why = (text: string, until: Millis, part: string, acts: readonly PlannedAct[] = []): readonly string[] =>
  askWhy(text, until, part, acts).taken!.traced!.failurePath.map((hop) => hop.text)
