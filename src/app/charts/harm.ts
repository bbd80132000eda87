import type { Machine } from '../../machine/machine.ts'
import type { Tone } from '../../machine/part.ts'
import type { HarmSpan, StateSpan } from '../../worker/protocol.ts'
import { stateLabel, stateTone } from './tones.ts'

const HARM_LABELS = { caution: 'warning', failed: 'failing' } as const

/** A history of states, and the machine that names and colours them. */
export interface ShownStates {
  readonly machine: Machine | undefined
  readonly spans: readonly StateSpan[]
  /** The own colour of each state that has been given the caption's. */
  readonly ownTones?: Readonly<Record<string, Tone>>
}

/** A state hides harm if it is green, or has no warning colour while most work fails. */
function hidesHarm(machine: Machine, state: string, harm: NonNullable<HarmSpan['harm']>): boolean {
  const tone = stateTone(machine, state)
  return tone === 'fine' || (harm === 'failed' && tone === 'idle')
}

/**
 * Gives a state the caption's colour, and a name such as "Closed · failing", while it would hide the harm that the
 * caption reports. A mechanism can be in its normal state and still miss failures.
 */
export function markHarm({ machine, spans }: ShownStates, harms: readonly HarmSpan[] | undefined): ShownStates {
  if (!machine || !harms?.length) return { machine, spans }
  const states: Record<string, Machine['states'][string]> = { ...machine.states }
  const ownTones: Record<string, Tone> = {}
  const mark = (span: StateSpan, harm: HarmSpan['harm']): StateSpan => {
    if (!harm || !hidesHarm(machine, span.state, harm)) return span
    const state = `${span.state} ${harm}`
    const label = `${stateLabel(machine, span.state)} · ${HARM_LABELS[harm]}`
    states[state] ??= { ...machine.states[span.state]!, label, tone: harm }
    ownTones[state] = stateTone(machine, span.state)
    return { ...span, state }
  }
  const marked: StateSpan[] = []
  let next = 0
  for (const [index, span] of spans.entries()) {
    while ((harms[next]?.from ?? Infinity) <= span.from) next += 1
    marked.push(mark(span, harms[next - 1]?.harm))
    for (; (harms[next]?.from ?? Infinity) < (spans[index + 1]?.from ?? Infinity); next += 1)
      marked.push(mark({ ...span, from: harms[next]!.from }, harms[next]!.harm))
  }
  return { machine: { ...machine, states }, spans: marked, ownTones }
}
