import { returns } from '../../../contract/design/code-slot.ts'
import type { CodeBinding } from '../../../design/code/binding.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'

/** Runs a user's `Autoscaler`. The lab enforces the instance limits, and the class everything else. */
export const code: CodeBinding<ScalingWorld, ScalingParams> = {
  className: 'Autoscaler',
  config: ({ addStep, cooldownDown, cooldownUp, lower, maxInstances, minInstances, removeStep, upper }) => ({
    upper,
    lower,
    addStep,
    removeStep,
    minInstances,
    maxInstances,
    cooldownUp,
    cooldownDown,
  }),
  diagram: {
    isFlowchart: true,
    states: {
      evaluation: { label: 'Evaluation is due', answers: [] },
      call: { label: 'evaluate(metrics, current, now)', answers: [], isQuestion: true },
      add: { label: 'Add', answers: ['add'] },
      hold: { label: 'Hold', answers: ['hold'] },
      remove: { label: 'Remove', answers: ['remove'] },
    },
    arrows: [
      ['evaluation', 'call', ''],
      ['call', 'add', 'more'],
      ['call', 'hold', 'same'],
      ['call', 'remove', 'fewer'],
    ],
  },
  on: {
    evaluation(event) {
      const { now, object, world } = event
      const { cpu, memory, rps } = world.observed
      const current = world.fleet.desired
      const change = object.call('evaluate', [{ cpu, memory, rps }, current, now], returns.count) - current
      const answer = change === 0 ? 'hold' : change > 0 ? 'add' : 'remove'
      event.enter(answer)
      event.decide(answer, Math.abs(change))
    },
  },
}
