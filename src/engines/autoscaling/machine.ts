import { defineMachine } from '../../machine/machine.ts'

/**
 * Anti-flapping state machine: each scaling action is followed by a cooldown. The cooldown includes its last instant,
 * so it expires only when the elapsed time exceeds its duration.
 */
export const scalerMachine = defineMachine({
  title: 'Anti-flapping',
  rows: {
    wide: ['. scalingUp', 'stable . cooldown', '. scalingDown'],
    tall: ['. . . . . stable', 'scalingUp . . . . . . . . scalingDown', '. . . . . cooldown'],
    folded: ['. . . stable', 'scalingUp . . . . . scalingDown', '. . . cooldown'],
  },
  initial: 'stable',
  states: {
    stable: {
      label: 'Stable',
      description: 'No scaling action or cooldown is in progress. The next evaluation may scale.',
      tone: 'fine',
    },
    scalingUp: {
      label: 'Scaling up',
      description: 'New instances were requested and are not ready yet.',
      tone: 'caution',
    },
    scalingDown: {
      label: 'Scaling down',
      description: 'Removed instances are still terminating.',
      tone: 'caution',
    },
    cooldown: {
      label: 'Cooldown',
      description: 'Further scaling is blocked until the cooldown timer expires.',
      tone: 'idle',
      initial: 'waiting',
      inner: {
        waiting: {
          label: 'Waiting',
          description: 'The autoscaler waits for the last action to show in the metrics.',
        },
      },
    },
  },
  edges: {
    exceeds: {
      hasProgress: true,
      from: 'stable',
      to: 'scalingUp',
      label: 'more needed',
      description: 'The policy recommends more instances, and the limits allow it.',
      reason: 'The policy recommends {to}, up from {from}',
      numbers: ['from', 'to:instances'],
      rule: 'the policy recommends {to}, up from {from}',
      message: 'Scaled up from {from} to {to}',
      tone: 'caution',
    },
    underuses: {
      hasProgress: true,
      from: 'stable',
      to: 'scalingDown',
      label: 'fewer needed',
      description: 'The policy recommends fewer instances, and the limits allow it.',
      reason: 'The policy recommends {to}, down from {from}',
      numbers: ['from', 'to:instances'],
      rule: 'the policy recommends {to}, down from {from}',
      message: 'Scaled down from {from} to {to}',
      tone: 'caution',
    },
    added: {
      hasProgress: true,
      from: 'scalingUp',
      to: 'cooldown',
      label: 'action taken',
      description: 'The scaling action has been applied, so the cooldown starts.',
      reason: 'Scaling up took {took}, and the next action must wait for a cooldown of {cooldown}',
      numbers: ['took:ms', 'cooldown:ms'],
      rule: 'after {took}: cooldown of {cooldown}',
      message: 'Cooldown of {cooldown} started after scaling up',
      tone: 'idle',
    },
    removed: {
      hasProgress: true,
      from: 'scalingDown',
      to: 'cooldown',
      label: 'action taken',
      description: 'The scaling action has been applied, so the cooldown starts.',
      reason: 'Scaling down took {took}, and the next action must wait for a cooldown of {cooldown}',
      numbers: ['took:ms', 'cooldown:ms'],
      rule: 'after {took}: cooldown of {cooldown}',
      message: 'Cooldown of {cooldown} started after scaling down',
      tone: 'idle',
    },
    addedFreely: {
      hasProgress: true,
      from: 'scalingUp',
      to: 'stable',
      label: 'no cooldown',
      description: 'No cooldown follows this action. An HPA limits its next step with scaling policies instead.',
      message: 'No cooldown is configured, so the next evaluation may scale again',
      numbers: ['took:ms'],
      rule: 'after {took}, no cooldown',
      tone: 'plain',
    },
    removedFreely: {
      hasProgress: true,
      from: 'scalingDown',
      to: 'stable',
      label: 'no cooldown',
      description: 'No cooldown follows this action. An HPA limits its next step with scaling policies instead.',
      message: 'No cooldown is configured, so the next evaluation may scale again',
      numbers: ['took:ms'],
      rule: 'after {took}, no cooldown',
      tone: 'plain',
    },
    expires: {
      hasProgress: true,
      from: 'cooldown.waiting',
      to: 'stable',
      label: 'timer expires',
      description: 'The cooldown has expired, so the next evaluation may scale.',
      reason: 'The cooldown of {cooldown} has ended, so the next evaluation may scale',
      numbers: ['waited:ms', 'cooldown:ms'],
      rule: 'waited {waited} > {cooldown}',
      message: 'Cooldown of {cooldown} expired',
      tone: 'fine',
    },
  },
})

/** A leaf state: `stable`, `scalingUp`, `scalingDown` or `cooldown.waiting`. */
export type ScalerState = typeof scalerMachine.initial

/** Transition name. These names appear in shared links and must not change. */
export type ScalerEdge = (typeof scalerMachine.partNames)[number]
