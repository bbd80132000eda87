import { LateBinding } from '../base/lazy.ts'
import type * as Moments from './moment-search.ts'
import type * as Steps from './step.ts'
import type * as Transitions from './transition-search.ts'

type Stepper = Pick<typeof Moments, 'findNextMoment' | 'findPreviousMoment'> &
  Pick<typeof Steps, 'describeStep'> &
  Pick<typeof Transitions, 'findNextStep' | 'findPreviousStep'>

export const stepper = new LateBinding<Stepper>('The script that steps through a run')

/** Loads the code for stepping. It must have finished before a session gets a `step` or `transition` command. */
export async function loadStepper(): Promise<void> {
  const [{ findNextMoment, findPreviousMoment }, { describeStep }, { findNextStep, findPreviousStep }] =
    await Promise.all([import('./moment-search.ts'), import('./step.ts'), import('./transition-search.ts')])
  stepper.provide({ describeStep, findNextMoment, findNextStep, findPreviousMoment, findPreviousStep })
}
