import { defineFlow, type FlowEdge, type FlowNode } from '../../../machine/flow.ts'
import type { ShaperParams } from '../params.ts'

type NodeText = readonly [label: string, description: string]

/** Where a scheduler keeps a packet, what it asks of it, and what a packet waits for if the answer is no. */
type Steps = Readonly<Record<'queue' | 'check' | 'wait', NodeText>>

const branches = {
  fifo: {
    queue: ['One queue<br/>for all', 'Every packet joins the end of the same queue.'],
    check: ['Oldest<br/>packet?', 'Is the packet at the head of the queue?'],
    wait: ['Wait behind<br/>earlier packets', 'The packet waits for all that arrived before it, whatever their class.'],
  },
  priority: {
    queue: ['Queue per<br/>class', 'The packet joins the queue of its class, which has a fixed priority.'],
    check: ['Highest priority<br/>waiting?', 'Is there no packet of a higher priority, and no older one of the same?'],
    wait: ['Wait for higher<br/>classes to drain', 'The packet waits for as long as a higher class has packets.'],
  },
  roundRobin: {
    queue: ['Queue per<br/>class', 'The packet joins the queue of its class, and the queues take turns.'],
    check: ['Its queue’s<br/>turn?', 'Each queue sends one packet per round, whatever its size.'],
    wait: ['Wait one packet<br/>per other queue', 'The packet waits until the round reaches its queue.'],
  },
  drr: {
    queue: ['Queue with<br/>a deficit', 'Each class has a queue, and a deficit of bytes that it may still send.'],
    check: ['Its turn, and<br/>size ≤ deficit?', 'A queue sends for as long as its next packet fits into its deficit.'],
    wait: ['Wait for its turn<br/>and quantum', 'Each round adds a weighted quantum to the deficit of its queue.'],
  },
  wfq: {
    queue: ['Queue with<br/>a weight', 'A packet’s virtual finish time is its queue’s start plus its size ÷ weight.'],
    check: [
      'Earliest<br/>virtual finish?',
      'Would it finish first among the queues that are not ahead of their share?',
    ],
    wait: ['Wait for<br/>earlier finishes', 'The packet waits until virtual time makes it the earliest.'],
  },
} as const satisfies Readonly<Record<string, Steps>>

export type SchedulerBranch = keyof typeof branches

/** Returns the selected scheduler's branch. HTB and fq_codel have state machines instead. */
export const selectedBranch = ({ scheduler }: ShaperParams): SchedulerBranch | undefined =>
  scheduler === 'htb' || scheduler === 'fqCodel' ? undefined : scheduler

const toNode = ([label, description]: NodeText, shape: FlowNode['shape']): FlowNode => ({ label, description, shape })

const nodes: Record<string, FlowNode> = {
  arrival: toNode(['Packet', 'A packet reaches the router.'], 'start'),
  line: {
    ...toNode(['Send', 'The packet goes on to the link, through the shaper if there is one.'], 'end'),
    tone: 'fine',
  },
  drop: { ...toNode(['Dropped', 'The packet never arrives.'], 'end'), tone: 'failed' },
}

const edges: Record<string, FlowEdge<string>> = {
  full: {
    from: 'arrival',
    to: 'drop',
    label: 'queue full',
    description: 'The queue is full.',
    reason: 'Its queue had no room for another packet.',
    tone: 'failed',
  },
}

for (const [key, { check, queue, wait }] of Object.entries(branches)) {
  const from = `${key}Check`
  nodes[key] = toNode(queue, 'step')
  nodes[from] = toNode(check, 'question')
  nodes[`${key}Wait`] = { ...toNode(wait, 'end'), tone: 'caution' }
  edges[`${key}Joins`] = { from: 'arrival', to: key, description: queue[1] }
  edges[`${key}Asks`] = { from: key, to: from, description: 'The scheduler chooses the next packet.' }
  edges[`${key}Sends`] = { from, to: 'line', label: 'yes', description: 'The scheduler selects it.', tone: 'fine' }
  edges[`${key}Waits`] = { from, to: `${key}Wait`, label: 'no', description: wait[1], tone: 'plain' }
}

/** One branch per scheduler. Only the selected one is drawn and recorded. */
export const schedulerFlow = defineFlow({
  title: 'Scheduler',
  rows: { folded: ['arrival drop', 'priority priorityCheck', 'line priorityWait'] },
  wideWrap: 18,
  subject: 'Packet',
  outcomes: ['line', 'drop'],
  nodes,
  edges,
  each: { numbers: ['packet', 'waited:ms'], quiet: true, reason: 'It has been in the router for {waited}.' },
})

export function listOtherBranches(values: ShaperParams): readonly string[] {
  const branch = selectedBranch(values) ?? 'fifo'
  return schedulerFlow.partKeys.filter((part) => part !== 'full' && !part.startsWith(branch))
}
