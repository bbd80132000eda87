import type { AnyLab } from '../../contract/lab.ts'
import type { Machine } from '../../machine/machine.ts'
import type { Tone } from '../../machine/part.ts'

/** The lab's main state machine, whose top-level states colour the state strip and the timeline. */
export function getMainStateMachine(lab: AnyLab): Machine | undefined {
  const drawable = lab.main === undefined ? undefined : lab.partRegistry.diagrams[lab.main]
  return drawable?.kind === 'machine' ? (drawable as Machine) : undefined
}

/** A neutral state is grey, as in the diagram. */
export function stateTone(machine: Machine | undefined, state: string): Tone {
  const tone = machine?.states[state]?.tone ?? 'plain'
  return tone === 'plain' ? 'idle' : tone
}

export const stateLabel = (machine: Machine | undefined, state: string): string =>
  machine?.states[state]?.label ?? state
