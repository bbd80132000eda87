import { defineFlow } from '../../../machine/flow.ts'
import { defineMachine } from '../../../machine/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'

/** Tracks whether the allocation has caught up with the hotspot. Also shown as a strip above the charts. */
const budget = defineMachine({
  title: 'Rebalancing',
  initial: 'there',
  states: {
    there: {
      label: 'Hotspot steady',
      description: 'The hotspot has not moved since its cell last received its fair share.',
      tone: 'idle',
    },
    behind: {
      label: 'Rebalancing',
      description: 'The hotspot has moved to a cell whose limit is still too low.',
      tone: 'caution',
    },
  },
  edges: {
    moves: {
      from: 'there',
      to: 'behind',
      label: 'hotspot moves',
      description: 'The traffic hotspot moves to another cell.',
      numbers: ['cell'],
      message: 'The hotspot moved to cell {cell}',
      tone: 'caution',
    },
    again: {
      from: 'behind',
      to: 'behind',
      label: 'moves again',
      description: 'The hotspot moves again before rebalancing completes.',
      numbers: ['cell'],
      message: 'The hotspot moved to cell {cell} before rebalancing completed',
      tone: 'failed',
    },
    follows: {
      from: 'behind',
      to: 'there',
      label: 'limit raised',
      description: 'The busiest cell has at least 90% of its fair share.',
      numbers: ['took:ms', 'limit:/s'],
      message: 'Rebalanced after {took}: the busiest cell’s limit reached {limit}',
      tone: 'fine',
    },
  },
})

/** States of a cell's lease. */
const lease = defineMachine({
  title: 'Lease state',
  initial: 'held',
  states: {
    held: { label: 'Granted', description: 'The cell has at least 90% of its fair share.', tone: 'fine' },
    waiting: {
      label: 'Partly granted',
      description: 'Other cells still hold part of this cell’s fair share.',
      tone: 'caution',
    },
    alone: { label: 'Expired', description: 'The lease has expired and the parent is unreachable.', tone: 'failed' },
  },
  each: { numbers: ['cell', 'limit:/s'] },
  edges: {
    waits: {
      from: 'held',
      to: 'waiting',
      label: 'budget in use',
      description: 'The cell gets the unallocated budget and must wait for other cells to release the rest.',
      message: 'Cell {cell} was granted {limit}; other cells held the rest of its fair share',
      tone: 'caution',
      reason: 'It was granted {limit}, because other cells still held the rest of its fair share.',
    },
    grows: {
      from: 'waiting',
      to: 'held',
      label: 'budget released',
      description: 'Enough budget is now available to grant the cell’s fair share.',
      message: 'Cell {cell} was granted its fair share of {limit}',
      tone: 'fine',
      reason: 'Other cells had released budget, so it was granted {limit}.',
    },
    expires: {
      from: ['held', 'waiting'],
      to: 'alone',
      label: 'if lease expires',
      description: 'The lease was not renewed in time, so the cell applies its fallback.',
      message: 'Cell {cell}’s lease expired, and its limit fell back to {limit}',
      tone: 'failed',
      reason: 'No renewal arrived in time, so its limit fell back to {limit}.',
    },
    returns: {
      from: 'alone',
      to: 'held',
      label: 'lease renewed',
      description: 'The cell has a lease again.',
      message: 'Cell {cell} reconnected to the parent and was granted {limit}',
      tone: 'fine',
      reason: 'A report reached the parent again, which granted {limit}.',
    },
  },
})

const newLimit = {
  label: 'new limit',
  description: 'The cell enforces the leased limit locally until its next report.',
  message: 'The cell’s limit is now {limit}; its fair share is {share}',
}

/** Flowchart of how the parent handles a demand report. */
const report = defineFlow({
  title: 'Lease renewal',
  rows: {
    wide: ['. . all', 'lost cell free', '. . part'],
    tall: ['. lost', '. cell', 'all free part'],
    narrow: ['. cell lost', 'all free part'],
    folded: ['. cell lost', '. free', 'all . part'],
  },
  subject: 'Report',
  nodes: {
    cell: {
      label: 'Cell reports demand',
      description: 'The cell reports its demand in requests per second, and rejects the requests above its limit.',
      shape: 'start',
    },
    free: {
      label: 'Parent: fair share free?',
      description: 'Is enough of the budget unallocated?',
      shape: 'question',
    },
    all: {
      label: 'Fair share',
      description: 'The fair share becomes the cell’s limit for the lease duration.',
      shape: 'end',
      tone: 'fine',
    },
    part: { label: 'Partial grant', description: 'A later renewal can grant the rest.', shape: 'end', tone: 'caution' },
    lost: { label: 'No response', description: 'The cell cannot reach the parent.', shape: 'end', tone: 'failed' },
  },
  each: { quiet: true, numbers: ['report', 'share:/s', 'limit:/s'] },
  edges: {
    heard: {
      from: 'cell',
      to: 'free',
      label: 'every {reportEvery}',
      description: 'The parent computes max-min fair shares from all reported demand.',
    },
    yes: {
      from: 'free',
      to: 'all',
      label: 'yes',
      description: 'The cell gets its fair share.',
      rule: '{limit} = {share}',
      numbers: ['report', 'share:/s', 'limit:/s', 'cell'],
      reason: 'Enough budget was free, so cell {cell} gets its fair share of {share}.',
    },
    no: {
      from: 'free',
      to: 'part',
      label: 'no',
      description: 'The cell gets only the unallocated budget.',
      rule: '{limit} < {share}',
      numbers: ['report', 'share:/s', 'limit:/s', 'cell'],
      reason: 'The fair share of cell {cell} is {share}, but other cells still hold all except {limit}.',
    },
    leasesAll: { from: 'all', to: 'cell', ...newLimit },
    leasesPart: { from: 'part', to: 'cell', ...newLimit },
    unheard: {
      from: 'cell',
      to: 'lost',
      label: 'lost',
      description: 'The report is lost because the parent is unreachable.',
      numbers: ['report', 'cell'],
      reason: 'The report of cell {cell} did not reach the parent, so its lease is not renewed.',
    },
  },
})

/** Flowchart of one admission decision. All three strategies run, and the selected one is drawn. */
const call = defineFlow({
  title: 'Admission of one request',
  subject: 'Request',
  outcomes: ['admitted', 'refused'],
  nodes: {
    cell: { label: 'Request', description: 'A request arrives at one of the cells.', shape: 'start' },
    limit: {
      label: 'Within<br/>leased quota?',
      description: 'The cell checks the limit that it leased from the parent.',
      shape: 'question',
    },
    quarter: {
      label: 'Within<br/>static quota?',
      description: 'The cell checks a fixed limit of one quarter of the budget.',
      shape: 'question',
    },
    parent: {
      label: 'Parent<br/>allows?',
      description: 'The cell asks the parent about every request.',
      shape: 'question',
    },
    admitted: { label: 'Admitted', description: 'The request is sent to the database.', shape: 'end', tone: 'fine' },
    refused: { label: 'Rejected', description: 'The cell rejects the request.', shape: 'end', tone: 'refused' },
    over: {
      label: 'Over budget',
      description: 'The request exceeds the database’s capacity.',
      shape: 'end',
      tone: 'failed',
    },
  },
  each: { quiet: true, numbers: ['call'] },
  edges: {
    asksLimit: { from: 'cell', to: 'limit', description: 'The request is checked against the leased quota.' },
    limitYes: {
      from: 'limit',
      to: 'admitted',
      label: 'yes',
      description: 'The cell is within its leased quota.',
      numbers: ['call', 'cell', 'limit:/s'],
      reason: 'Cell {cell} had a token left of its leased quota of {limit}.',
    },
    limitNo: {
      from: 'limit',
      to: 'refused',
      label: 'no',
      description: 'The leased quota is exhausted.',
      numbers: ['call', 'cell', 'limit:/s'],
      reason: 'Cell {cell} had used up its leased quota of {limit}.',
    },
    asksQuarter: { from: 'cell', to: 'quarter', description: 'The request is checked against the static quota.' },
    quarterYes: {
      from: 'quarter',
      to: 'admitted',
      label: 'yes',
      description: 'The cell is within its static quota.',
      numbers: ['call', 'cell', 'limit:/s'],
      reason: 'Cell {cell} had a token left of its static quota of {limit}.',
    },
    quarterNo: {
      from: 'quarter',
      to: 'refused',
      label: 'no',
      description: 'The static quota is exhausted.',
      numbers: ['call', 'cell', 'limit:/s'],
      reason: 'Cell {cell} had used up its static quota of {limit}.',
    },
    asksParent: { from: 'cell', to: 'parent', description: 'The request is checked by the central limiter.' },
    parentYes: {
      from: 'parent',
      to: 'admitted',
      label: 'yes',
      description: 'The global budget has spare capacity.',
      numbers: ['call', 'cell', 'limit:/s', 'reached'],
      reason: 'The parent had a token left of the budget of {limit}.',
    },
    parentNo: {
      from: 'parent',
      to: 'refused',
      label: 'no',
      description: 'The budget is exhausted or the parent is unreachable.',
      numbers: ['call', 'cell', 'limit:/s', 'reached'],
      reason: 'The parent had used up the budget of {limit}.',
    },
    exceeds: {
      from: 'limit',
      to: 'over',
      label: 'yes, but<br/>oversubscribed',
      description: 'A cell with an expired lease is using budget that the parent has reassigned.',
      numbers: ['call', 'cell', 'limit:/s'],
      reason: 'Cell {cell} admitted it within its quota of {limit}, but the database had used up its {budget}.',
    },
  },
})

/** Assigns a numeric id to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ budget, lease, report, call })
