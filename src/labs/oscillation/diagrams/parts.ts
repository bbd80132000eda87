import { defineFlow } from '../../../machine/flow.ts'
import { defineMachine } from '../../../machine/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { controllerFlow } from './controller-flow.ts'

const settles = {
  to: 'enough',
  label: 'settles',
  description: 'The error has stayed within one instance for ten evaluations.',
  numbers: ['recovery:ms'],
  reason: 'Ten evaluations in a row found the count within one instance of the demand.',
  message: 'The count settled within one instance of the demand',
  tone: 'fine',
} as const

/** Tracks whether capacity is below, at or above the required level. */
const balance = defineMachine({
  title: 'Capacity',
  initial: 'enough',
  states: {
    enough: {
      label: 'On target',
      description: 'The instance count is within one of the required count.',
      tone: 'fine',
    },
    few: { label: 'Too few', description: 'Capacity is too low, so requests are rejected.', tone: 'failed' },
    many: { label: 'Too many', description: 'Capacity is too high, so instances are idle.', tone: 'caution' },
  },
  edges: {
    lacks: {
      from: 'enough',
      to: 'few',
      label: 'shortfall',
      description: 'The load needs more instances than are running.',
      numbers: ['missing:instances', 'since:ms'],
      message: 'Capacity fell short by {missing}',
      reason: 'The service had {missing} fewer than the load needed.',
      tone: 'failed',
    },
    exceeds: {
      from: 'enough',
      to: 'many',
      label: 'surplus',
      description: 'There are more instances than the load needs.',
      numbers: ['idle:instances', 'since:ms'],
      message: 'Capacity exceeded demand by {idle}',
      reason: 'The service had {idle} more than the load needed.',
      tone: 'caution',
    },
    overshoots: {
      from: 'few',
      to: 'many',
      label: 'overshoots',
      description: 'The count went from below the demand to above it.',
      numbers: ['idle:instances', 'since:ms'],
      message: 'Capacity overshot demand, at first by {idle}',
      reason: 'The count passed the demand, and ended {idle} above it.',
      tone: 'caution',
    },
    undershoots: {
      from: 'many',
      to: 'few',
      label: 'undershoots',
      description: 'The count went from above the demand to below it.',
      numbers: ['missing:instances', 'since:ms'],
      message: 'Capacity undershot demand, at first by {missing}',
      reason: 'The count passed the demand, and ended {missing} below it.',
      tone: 'failed',
    },
    settles: { from: 'few', ...settles },
    calms: { from: 'many', ...settles },
  },
})

/** Flowchart of one controller evaluation. */
const loop = defineFlow({
  title: 'Control loop',
  direction: 'TB',
  subject: 'Evaluation',
  isControlLoop: true,
  nodes: {
    picture: {
      label: 'Observed instances',
      description: 'The delayed instance count that the controller sees.',
      shape: 'start',
    },
    difference: {
      label: 'Error?',
      description: 'Is the observed count below or above the required count?',
      shape: 'question',
    },
    more: { label: 'Scale up', description: 'Instances are added.', shape: 'step', endsStep: true },
    fewer: { label: 'Scale down', description: 'Instances are removed.', shape: 'step', endsStep: true },
    leave: { label: 'No change', description: 'The controller makes no adjustment.', shape: 'end', tone: 'idle' },
    instances: {
      label: 'Actual instances',
      description: 'The actual instance count, which the controller sees after the delay.',
      shape: 'end',
      endsStep: false,
    },
  },
  each: { numbers: ['evaluation', 'instances:instances'], quiet: true },
  edges: {
    looks: {
      from: 'picture',
      to: 'difference',

      description: 'The controller computes the error: required minus observed instances.',
      numbers: ['evaluation', 'difference:instances'],
    },
    lacks: { from: 'difference', to: 'more', label: 'too few', description: 'The controller requests more instances.' },
    exceeds: {
      from: 'difference',
      to: 'fewer',
      label: 'too many',
      description: 'The controller requests fewer instances.',
    },
    fits: {
      from: 'difference',
      to: 'leave',
      label: 'none',
      description: 'The observed error calls for no adjustment.',
    },
    waits: {
      from: 'difference',
      to: 'leave',
      label: 'in cooldown',
      description: 'The cooldown from the last adjustment is still active.',
    },
    adds: {
      from: 'more',
      to: 'instances',
      label: 'added',
      description: 'New instances start immediately, but appear in the metrics only after the delay.',
    },
    full: {
      from: 'more',
      to: 'instances',
      label: 'at maximum',
      description: 'The instance count has reached its maximum.',
    },
    removes: {
      from: 'fewer',
      to: 'instances',
      label: 'removed',
      description: 'Instances stop immediately, but remain in the metrics until the delay has passed.',
    },
    empty: { from: 'fewer', to: 'instances', label: 'at zero', description: 'The last instance is removed.' },
    reports: {
      from: 'instances',
      to: 'picture',
      label: 'metrics, {delay} old',
      description: 'The controller reads an instance count that predates its recent adjustments by the metric delay.',
      numbers: ['evaluation'],
    },
  },
})

/** Assigns a numeric id to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ balance, loop, controller: controllerFlow })
