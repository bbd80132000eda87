import { defineMachine } from '../../machine/machine.ts'

/** CoDel's states, driven by the sojourn time of the item at the head of the queue. */
export const codelMachine = defineMachine({
  title: 'CoDel (controlled delay)',
  rows: { tall: ['below . . above', '.', '.', 'dropping'] },
  initial: 'below',
  states: {
    below: {
      label: 'Below target',
      description: 'The last dequeued item waited less than the target, or the queue is nearly empty.',
      tone: 'fine',
    },
    above: {
      label: 'Above target',
      description: 'Queue delay exceeds the target. Dropping starts if this lasts a full interval.',
      tone: 'caution',
    },
    dropping: {
      label: 'Dropping',
      description: 'Items are dropped from the head at an increasing rate until the delay falls below the target.',
      tone: 'failed',
    },
  },
  edges: {
    exceeds: {
      from: 'below',
      to: 'above',
      label: 'wait ≥ target',
      description: 'Queue delay reached the target, which starts the interval timer.',
      reason: 'An item waited {waited}, and the target is {target}',
      numbers: ['waited:ms', 'target:ms', 'until:ms'],
      rule: 'waited {waited} ≥ target {target}',
      tone: 'caution',
      quiet: true,
    },
    falls: {
      from: 'above',
      to: 'below',
      label: 'wait < target',
      description: 'Queue delay fell below the target within the interval, so this was only a burst.',
      reason: 'An item waited {waited} and left {left} queued, so there is no standing queue for a target of {target}',
      numbers: ['waited:ms', 'target:ms', 'left'],
      rule: 'waited {waited} with a target of {target}; remaining items: {left}',
      tone: 'fine',
      quiet: true,
    },
    begins: {
      from: 'above',
      to: 'dropping',
      label: 'for an<br/>interval',
      description: 'Queue delay stayed above the target for a full interval, so CoDel drops the head item.',
      reason: 'Queue delay stayed at the target or over it for {interval}, and is now {waited}',
      numbers: ['waited:ms', 'interval:ms', 'count'],
      rule: 'delay ≥ target for {interval}; next drop in {interval} ÷ √{count}',
      message: 'Queue delay exceeded the target for {interval}: dropping started',
      tone: 'failed',
    },
    drops: {
      from: 'dropping',
      to: 'dropping',
      label: 'next drop',
      description: 'Queue delay is still too high, so CoDel drops again and schedules the next drop sooner.',
      reason: 'Queue delay is still too high, so CoDel drops an item and plans the next drop in {gap}',
      numbers: ['dropped', 'count', 'gap:ms'],
      rule: '{dropped} dropped; next drop in interval ÷ √{count} = {gap}',
      tone: 'failed',
      quiet: true,
    },
    ends: {
      from: 'dropping',
      to: 'below',
      label: 'wait < target',
      description: 'Queue delay fell below the target: the standing queue has drained.',
      reason: 'An item waited {waited} against a target of {target}, and the standing queue has drained',
      numbers: ['waited:ms', 'target:ms', 'count'],
      rule: 'waited {waited} with a target of {target}; dropping ends under it, or with at most one item left',
      message: 'Queue delay of {waited} is below the target: dropping stopped',
      tone: 'fine',
    },
    doubts: {
      from: 'dropping',
      to: 'above',
      label: 'above again',
      description: 'Queue delay dipped below the target and rose again, which restarts the interval timer.',
      reason: 'Queue delay dipped, but the next item waited {waited}, and the target is {target}',
      numbers: ['waited:ms', 'target:ms', 'until:ms'],
      rule: 'waited {waited} ≥ target {target}, after one below it',
      tone: 'caution',
    },
  },
})

export type CodelState = typeof codelMachine.initial

/** A CoDel transition. These names appear in shared links and must not change. */
export type CodelEdge = (typeof codelMachine.partNames)[number]
