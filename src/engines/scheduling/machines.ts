import { defineMachine } from '../../machine/machine.ts'

/** Modes of an HTB class, determined by its rate and ceil buckets. */
export const htbMachine = defineMachine({
  title: 'HTB classes',
  initial: 'canSend',
  states: {
    canSend: {
      label: 'Can send',
      description: 'The class is within its guaranteed rate and does not need to borrow.',
      tone: 'fine',
    },
    mayBorrow: {
      label: 'May borrow',
      description: 'The class sends if its parent has tokens to lend.',
      tone: 'caution',
    },
    cannotSend: {
      label: 'Cannot send',
      description: 'The class has reached its ceiling and must wait, even if the link is idle.',
      tone: 'refused',
    },
  },
  each: {
    quiet: true,
    numbers: ['number', 'tokens', 'ctokens'],
    rule: 'class {number} has {tokens} rate tokens and {ctokens} ceil tokens; a negative balance counts as empty',
  },
  edges: {
    borrows: {
      from: 'canSend',
      to: 'mayBorrow',
      label: 'guarantee<br/>used up',
      description: 'The rate bucket is empty.',
      reason: 'Its rate bucket is empty, at {tokens} bytes, so it must borrow to send.',
    },
    refills: {
      from: 'mayBorrow',
      to: 'canSend',
      label: 'refilled',
      description: 'The rate bucket has tokens again.',
      reason: 'Its rate bucket has refilled, so it is within its guarantee again.',
    },
    reachesCeiling: {
      from: 'mayBorrow',
      to: 'cannotSend',
      label: 'at ceiling',
      description: 'The ceil bucket is empty too.',
      reason: 'Its ceil bucket is empty, at {ctokens} bytes, so it must wait.',
    },
    stops: {
      from: 'canSend',
      to: 'cannotSend',
      label: 'at ceiling',
      description: 'The ceil bucket is empty.',
      reason: 'Its ceil bucket is empty, at {ctokens} bytes, so it must wait.',
    },
    leavesCeiling: {
      from: 'cannotSend',
      to: 'mayBorrow',
      label: 'below ceiling',
      description: 'The ceil bucket has tokens again.',
      reason: 'Its ceil bucket has refilled to {ctokens} bytes, but its rate bucket is still empty.',
    },
    resumes: {
      from: 'cannotSend',
      to: 'canSend',
      label: 'both refilled',
      description: 'Both buckets have tokens again.',
      reason: 'Both of its buckets have refilled, so it is within its guarantee again.',
    },
  },
})

/** Tracks whether an fq_codel flow is on the new list, the old list or neither. */
export const fqMachine = defineMachine({
  title: 'Flows in fq_codel',
  initial: 'idle',
  states: {
    idle: { label: 'Idle flows', description: 'The queue is empty and on no list.', tone: 'idle' },
    new: {
      label: 'New flows',
      description: 'The flow just became active and is served before all old flows.',
      tone: 'fine',
    },
    old: {
      label: 'Old flows',
      description: 'The flow is served round robin with other backlogged flows.',
      tone: 'caution',
    },
  },
  each: {
    quiet: true,
    numbers: ['deficit', 'packets', 'connection'],
    rule: 'deficit {deficit} bytes, {packets} queued',
  },
  edges: {
    joins: {
      from: 'idle',
      to: 'new',
      label: 'first packet',
      description: 'The flow joins the new list with one quantum of credit.',
      reason: 'A packet arrived in its empty queue, so it goes first with a quantum of {deficit} bytes.',
    },
    ages: {
      from: 'new',
      to: 'old',
      label: 'quantum used<br/>or empty',
      description: 'Even an empty flow passes through the old list, so that no flow keeps its priority forever.',
    },
    rotates: {
      from: 'old',
      to: 'old',
      label: 'quantum used',
      description: 'The flow gets another quantum and moves to the end of the list.',
    },
    leaves: {
      from: 'old',
      to: 'idle',
      label: 'empty',
      description: 'The flow was empty on its turn and leaves the list.',
      reason: 'Its queue was empty when its turn came.',
    },
  },
})

export type HtbMode = typeof htbMachine.initial
export type HtbEdge = (typeof htbMachine.partNames)[number]
export type FqEdge = (typeof fqMachine.partNames)[number]
