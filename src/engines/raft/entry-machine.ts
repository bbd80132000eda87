import { defineMachine } from '../../machine/machine.ts'

/** The life cycle of a log entry, as seen by an observer of all nodes. */
export const entryMachine = defineMachine({
  title: 'Life cycle of a log entry',
  initial: 'proposed',
  states: {
    proposed: {
      label: 'Proposed',
      description: 'A leader has appended the entry to its log, but has not committed it.',
      tone: 'caution',
    },
    decided: {
      label: 'Committed',
      description: 'The entry is committed, and the write is acknowledged to the client.',
      tone: 'fine',
    },
    known: { label: 'Applied', description: 'Every node knows that the entry is committed.', tone: 'fine' },
    dropped: { label: 'Dropped', description: 'The entry was overwritten before it was committed.', tone: 'idle' },
    fenced: {
      label: 'Fenced',
      description: 'The storage rejected the write, so it was not acknowledged.',
      tone: 'refused',
    },
    lost: { label: 'Lost', description: 'The entry was overwritten after it had been committed.', tone: 'failed' },
  },
  each: { numbers: ['node:node', 'entry', 'term'], quiet: true },
  edges: {
    decides: {
      from: 'proposed',
      to: 'decided',
      label: 'quorum reached',
      description: 'A write quorum of nodes has stored the entry.',
      message: '{node} commits entry {entry} in term {term}',
      reason: 'Leader {node} of term {term} has stored it on its write quorum of {copiesNeeded}.',
    },
    contradicts: {
      from: 'decided',
      to: 'decided',
      label: 'index conflict',
      description: 'A different write was already committed at the same log index.',
      message: '{node} commits a conflicting write at index {entry}',
      tone: 'failed',
      reason: '{node} committed it, although another write was already committed at this index.',
    },
    spreads: {
      from: 'decided',
      to: 'known',
      label: 'on every node',
      description: 'The last node learns that the entry is committed.',
      reason: '{node} was the last node to learn that it is committed.',
    },
    drops: {
      from: 'proposed',
      to: 'dropped',
      label: 'log truncated',
      description: 'The proposer has overwritten the entry, and another entry is committed at its index.',
      message: 'Uncommitted entry {entry} is dropped',
      reason: 'It was never committed, and another entry now is at its index.',
    },
    fences: {
      from: 'proposed',
      to: 'fenced',
      label: 'stale term',
      description: 'The storage has already accepted a write from a higher term.',
      message: 'The storage rejects entry {entry} from {node} because term {term} is stale',
      reason: 'The storage had already seen a term above {node}’s term {term}.',
    },
    loses: {
      from: 'decided',
      to: 'lost',
      label: 'overwritten',
      description: 'A leader was elected without this entry and overwrites it.',
      message: '{node} overwrote committed entry {entry} with the log of term {term}',
      rule: 'election quorum {votesNeeded} and write quorum {copiesNeeded} of {nodes} nodes did not overlap',
      tone: 'failed',
      quiet: false,
    },
  },
})

export type EntryState = ReturnType<typeof entryMachine.enter>
export type EntryEdge = (typeof entryMachine.partNames)[number]
