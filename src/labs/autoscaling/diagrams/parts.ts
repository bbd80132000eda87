import { decisionFlow } from '../../../engines/autoscaling/decision-flow.ts'
import { hpaFlow } from '../../../engines/autoscaling/hpa-flow.ts'
import { scalerMachine } from '../../../engines/autoscaling/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { policyFlow } from './policy-flow.ts'

/** Assigns a numeric id to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({
  decision: decisionFlow,
  machine: scalerMachine,
  hpa: hpaFlow,
  policy: policyFlow,
})
