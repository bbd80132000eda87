import type { LabComparison } from '../contract/comparison.ts'
import type { AnyLab } from '../contract/lab.ts'
import { LAST_EVENT } from '../scenario/valid-values.ts'
import type { Position } from '../sim/model.ts'
import { type Answer, type ComparedPeriod, findAnswer } from './answer.ts'

export type { ComparedPeriod } from './answer.ts'

/** The last beat of a walkthrough. It stands at the instant whose totals it quotes. */
export interface WithoutBeat extends Answer {
  readonly position: Position
}

/** Compares an incident with another run, and yields the completed share. Throws if a run stops early. */
export function* findWithoutBeat(
  lab: AnyLab,
  comparison: LabComparison,
  period: ComparedPeriod,
): Generator<number, WithoutBeat> {
  const work = findAnswer(lab, comparison, period)
  // The number of replays is not known in advance, so each fills half of what remains.
  for (let remaining = 1; ; ) {
    const step = work.next()
    if (step.done) return { ...step.value, position: { time: period.to, event: LAST_EVENT } }
    yield 1 - remaining * (1 - step.value / 2)
    if (step.value === 1) remaining /= 2
  }
}
