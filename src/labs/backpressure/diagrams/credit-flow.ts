import { defineFlow } from '../../../machine/flow.ts'
import type { PressureParams } from '../params/index.ts'
import { limitEdges, limitNodes } from './limit-branches.ts'

/** The mechanisms that count outstanding items instead of the queue's depth. Each has a branch, shown while it runs. */
export const creditFlow = defineFlow({
  title: 'Credit and concurrency limits',
  rows: { folded: ['finished timeout lower', 'keep use tolerance', '. raise scale'] },
  subject: 'Item',
  nodes: {
    check: { label: 'Credit left?', description: 'A producer needs one credit for each item.', shape: 'question' },
    waiting: {
      label: 'Producer waits',
      description: 'The producer sends nothing until credit arrives.',
      shape: 'end',
      tone: 'caution',
    },
    queue: { label: 'Queue', description: 'Holds the items that were sent against credit.', shape: 'cell' },
    consumer: {
      label: 'Consumer',
      outcome: 'Taken by the consumer',
      description: 'Processes items and requests more.',
      shape: 'step',
      tone: 'fine',
      endsStep: true,
    },
    ...limitNodes,
  },
  each: { quiet: true, numbers: ['item'] },
  edges: {
    spends: {
      from: 'check',
      to: 'queue',
      label: 'yes',
      description: 'The producer spends one credit and sends an item.',
      reason: 'Its producer had credit, so it was sent and queued',
    },
    runsOut: {
      from: 'check',
      to: 'waiting',
      label: 'no',
      description: 'The producer has spent its last credit.',
      reason: 'Its producer spent its last credit on it, and must wait for more',
      tone: 'caution',
    },
    takes: {
      from: 'queue',
      to: 'consumer',
      description: 'A consumer takes the oldest item.',
      reason: 'It was sent against credit, and a consumer has now taken it',
    },
    grants: {
      from: 'consumer',
      to: 'check',
      label: 'grant credit',
      description: 'Enough items are finished, so the consumer requests more.',
    },
    ...limitEdges,
  },
})

/** Lists the edges of the mechanisms that do not run. If none does, credit is drawn. */
export function listOtherBranches({
  limiter,
  reaction,
}: Pick<PressureParams, 'limiter' | 'reaction'>): readonly string[] {
  const showsCredit = reaction === 'credit' || limiter === 'none'
  return creditFlow.partKeys.filter((part) => (part in limitEdges ? !part.startsWith(limiter) : !showsCredit))
}
