import { HARMED_FROM } from '../../../contract/system/harm.ts'
import { defineMachine } from '../../../machine/machine.ts'

/** Shares of lost work over one second at which the system counts as degraded and as failing. */
export const DEGRADED_FROM = HARMED_FROM
export const FAILING_FROM = 0.5

const LAST_SECOND = '{succeeded} of {completed} requests succeeded in time in the last second'

/** The system's health as its clients see it. It colours the timeline. */
export const statusMachine = defineMachine({
  title: 'System status',
  initial: 'healthy',
  states: {
    healthy: {
      label: 'Healthy',
      description: 'Fewer than 5% of client requests fail or are late, and latency is near the usual.',
      tone: 'fine',
    },
    degraded: {
      label: 'Degraded',
      description: 'Some work is lost, latency or the backlog is far above the usual, or a rollout has stalled.',
      tone: 'caution',
    },
    failing: {
      label: 'Failing',
      description: 'At least half of client requests fail or are late, or none completes.',
      tone: 'failed',
    },
    unknown: {
      label: 'Too little data',
      description:
        'Nothing has gone wrong, but too few requests or messages have completed to call the system healthy.',
      tone: 'idle',
    },
  },
  each: {
    numbers: ['succeeded', 'completed', 'latency:ms', 'inFlight'],
    rule: `${LAST_SECOND}, with a mean latency of {latency} and {inFlight} in flight`,
  },
  edges: {
    degrades: {
      from: ['healthy', 'failing', 'unknown'],
      to: 'degraded',
      label: 'if slow, or 5% fail',
      description:
        'Most client requests succeeded, but some failed or were late, or latency or the backlog is far above the usual.',
      message: `The system is degraded: ${LAST_SECOND}, with a mean latency of {latency} and {inFlight} in flight`,
      tone: 'caution',
    },
    fails: {
      from: ['healthy', 'degraded', 'unknown'],
      to: 'failing',
      label: 'if 50% or more fail',
      description: 'At least half of the client requests failed or were late in the last second, or none completed.',
      message: `The system is failing: ${LAST_SECOND}`,
      tone: 'failed',
    },
    recovers: {
      from: ['degraded', 'failing'],
      to: 'healthy',
      label: 'fast, under 5% fail',
      description: 'More than 95% of the client requests succeeded in the last second, at a latency near the usual.',
      message: `The system recovered: ${LAST_SECOND}`,
      tone: 'fine',
    },
    losesWork: {
      from: ['healthy', 'failing', 'unknown'],
      to: 'degraded',
      label: 'if a part is down',
      description:
        'Most work succeeds, but one traffic source or queue loses much of its own, or a rollout has stalled.',
      message: 'The system is degraded: a traffic source or queue loses much of its work, or a rollout has stalled',
      tone: 'caution',
    },
    waits: {
      from: ['healthy', 'degraded', 'failing'],
      to: 'unknown',
      label: 'little traffic',
      description: 'Requests and messages are so rare or so long that the first seconds say nothing.',
      message: 'Too little work has completed to judge the system',
      tone: 'idle',
    },
    confirms: {
      from: 'unknown',
      to: 'healthy',
      label: 'enough work',
      description: 'Enough requests or messages have completed in time.',
      message: 'Enough work has completed to call the system healthy',
      tone: 'fine',
    },
  },
})

/**
 * The status that the model computes. The diagram shows `unknown` in place of `healthy` if there is too little data.
 */
export type Status = Exclude<typeof statusMachine.initial, 'unknown'>

/** The transition that enters each status. */
export const statusEdges = { healthy: 'recovers', degraded: 'degrades', failing: 'fails', unknown: 'waits' } as const

const WITH_QUEUES = `${LAST_SECOND}, and the queues hold {inFlight} messages`
const queueCauses: Readonly<Record<string, string>> = {
  degrades: 'Or messages are overdue, are lost, often fail or fall behind for good.',
  fails: 'Or a queue has overdue or lost messages, and none is processed.',
  recovers: 'Every queue keeps up.',
}

/** The status diagram of a system with queues, in which the value `inFlight` counts messages instead of requests. */
export const queuedStatusMachine: typeof statusMachine = {
  ...statusMachine,
  partText(key) {
    const text = statusMachine.partText(key)
    if (!(key in queueCauses)) return text
    const message = text.message?.replace(/: .*/, `: ${WITH_QUEUES}`)
    return {
      ...text,
      description: `${text.description} ${queueCauses[key]}`,
      rule: WITH_QUEUES,
      ...(message && { message }),
    }
  },
}

/** Relabels the healthy state to warn that the result depends on values that an import guessed. */
export const withGuessedInputs = (machine: typeof statusMachine): typeof statusMachine => ({
  ...machine,
  states: {
    ...machine.states,
    healthy: {
      ...machine.states['healthy']!,
      label: 'Healthy with guesses',
      plainLabel: 'Healthy',
      description: `${machine.states['healthy']!.description} This rests on values that an import guessed.`,
    },
  },
})
