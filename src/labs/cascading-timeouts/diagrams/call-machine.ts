import { CANCELLED, OK, type Outcome, REFUSED, TIMEOUT } from '../../../kits/faults.ts'
import { HELD_BY_SERVICE, PROCESSING, QUEUED, type Requests } from '../../../kits/requests/calls.ts'
import { defineMachine } from '../../../machine/machine.ts'

/** Lifecycle of a call at the service selected by the `watched` parameter. */
export const callMachine = defineMachine({
  title: 'Calls at a service',
  rows: {
    wide: ['refused failed', 'waiting working answered', '. orphan dropped'],
    folded: ['refused failed answered', 'waiting . working', 'orphan . dropped'],
  },
  initial: 'waiting',
  states: {
    waiting: {
      label: 'Waiting',
      description: 'The call is queued for a worker, and its caller is still waiting.',
      tone: 'caution',
    },
    working: {
      label: 'Working',
      description: 'The service is handling the call, and its caller is still waiting.',
      tone: 'fine',
      initial: 'own',
      inner: {
        own: { label: 'Processing', description: 'The service does its local processing.' },
        calling: {
          label: 'Calling',
          description: 'The service waits for the next service, or backs off before a retry.',
        },
      },
    },
    orphan: {
      label: 'Abandoned',
      description: 'An upstream caller has given up, so any further work on this call is wasted.',
      tone: 'failed',
      initial: 'inLine',
      inner: {
        inLine: {
          label: 'Queued',
          description: 'The call stays in the queue although its response is no longer needed.',
        },
        atWork: {
          label: 'Processing',
          description: 'The call occupies a worker although its response is no longer needed.',
        },
      },
    },
    refused: {
      label: 'Rejected',
      description: 'The queue was full, or the call failed the deadline check.',
      tone: 'refused',
    },
    answered: {
      label: 'Succeeded',
      description: 'The service responded while the caller was still waiting.',
      tone: 'fine',
    },
    failed: { label: 'Failed', description: 'The service returned an error.', tone: 'failed' },
    dropped: { label: 'Dropped', description: 'The call was cancelled, or its response was discarded.', tone: 'idle' },
  },
  each: { numbers: ['call'], quiet: true },
  edges: {
    begins: {
      from: 'waiting',
      to: 'working',
      label: 'a worker is free',
      description: 'A worker dequeues the call. Time spent in the queue counts against its deadline.',
      numbers: ['call', 'waited:ms', 'left:ms'],
      message: '{watched} starts call {call} after {waited} in the queue, with {left} remaining',
      rule: 'a worker was free, with {left} left until the deadline',
      reason: 'A worker took it after {waited} in the queue, with {left} left until its deadline.',
    },
    asks: {
      from: 'working.own',
      to: 'working.calling',
      label: 'calls next',
      description: 'Local processing is done, so the service calls the next one. The last service skips this step.',
      message: '{watched} calls the next service for call {call}',
      reason: '{watched} has done its own part and needs the next service.',
    },
    retries: {
      from: 'working.calling',
      to: 'working.calling',
      label: 'retries',
      description: 'A retry or hedged request is sent.',
      numbers: ['call', 'attempt'],
      message: '{watched} sends attempt {attempt} for call {call}',
      tone: 'caution',
      reason: '{watched} has no successful response yet, so it sends attempt {attempt}.',
    },
    refuses: {
      hasProgress: true,
      from: 'waiting',
      to: 'refused',
      label: 'if full or late',
      description: 'The service rejects the call because its queue is full or the deadline cannot be met.',
      numbers: ['call', 'waited:ms', 'left:ms'],
      message: '{watched} rejects call {call} after {waited} in the queue',
      tone: 'refused',
    },
    errs: {
      from: 'waiting',
      to: 'failed',
      label: 'immediate error',
      description: 'The service returns an error without processing the call.',
      message: '{watched} returns an error for call {call}',
      tone: 'failed',
      reason: '{watched} failed it on arrival, without processing it.',
    },
    answers: {
      from: 'working',
      to: 'answered',
      label: 'result in time',
      description: 'The call finishes while every upstream caller is still waiting.',
      numbers: ['call', 'took:ms'],
      message: '{watched} responds to call {call} after {took}',
      tone: 'fine',
      reason: '{watched} responded after {took}, while its caller was still waiting.',
    },
    fails: {
      from: 'working',
      to: 'failed',
      label: 'no retries left',
      description: 'The downstream call failed and cannot be retried.',
      message: '{watched} has no retries left for call {call}',
      tone: 'failed',
      reason: 'Its call to the next service failed, and {watched} will not retry it.',
    },
    forsakenInLine: {
      hasProgress: true,
      from: 'waiting',
      to: 'orphan.inLine',
      label: 'if caller gives up',
      description: 'An upstream caller gave up while the call was queued. The service is unaware of this.',
      numbers: ['call', 'waited:ms'],
      message: 'Call {call} was abandoned after {waited} in the queue',
      tone: 'failed',
      reason: 'A caller gave up after it had waited {waited} in the queue.',
    },
    forsakenAtWork: {
      hasProgress: true,
      from: 'working',
      to: 'orphan.atWork',
      label: 'if caller gives up',
      description: 'An upstream caller gave up during processing. The service is unaware and keeps working.',
      numbers: ['call', 'worked:ms'],
      message: 'Call {call} was abandoned after {worked} of processing at {watched}',
      tone: 'failed',
      reason: 'A caller gave up after {worked} of processing.',
    },
    takenAllTheSame: {
      from: 'orphan.inLine',
      to: 'orphan.atWork',
      label: 'dequeued',
      description: 'A worker starts an abandoned call, so all of its work is wasted.',
      numbers: ['call', 'waited:ms'],
      message: '{watched} starts abandoned call {call} after {waited} in the queue',
      tone: 'failed',
      reason: 'A worker took it after {waited} in the queue, although its caller had given up.',
    },
    cancelled: {
      from: 'orphan',
      to: 'dropped',
      label: 'cancelled',
      description: 'A cancellation arrives, so the service drops the call and frees its worker.',
      message: '{watched} drops call {call}, which was cancelled',
      reason: 'Its caller had given up, so {watched} dropped it unfinished.',
    },
    forNobody: {
      from: 'orphan',
      to: 'dropped',
      label: 'work wasted',
      description: 'The call finishes, but its response is discarded.',
      numbers: ['call', 'worked:ms'],
      message: '{watched} wasted {worked} on abandoned call {call}',
      tone: 'failed',
      reason: '{watched} finished the call after {worked} of work, but its caller had given up.',
    },
  },
})

/** Counts a service's calls by state. */
export function countCallsByState({ calls }: Requests, service: number): Readonly<Record<string, number>> {
  const counted = { waiting: 0, 'working.own': 0, 'working.calling': 0, orphan: 0 }
  for (let row = 0; row < calls.generation.length; row += 1) {
    const waits = calls.phase[row] === QUEUED
    const here = (calls.held[row]! & HELD_BY_SERVICE) !== 0 && calls.service[row] === service
    const working = calls.phase[row] === PROCESSING ? 'working.own' : 'working.calling'
    if (here && (waits || calls.startedAt[row]! > 0))
      counted[calls.orphan[row] === 1 ? 'orphan' : waits ? 'waiting' : working] += 1
  }
  return counted
}

/** Counts the calls in a service's queue whose callers have given up. */
export function countAbandonedInQueue({ calls }: Requests, service: number): number {
  let count = 0
  for (let row = 0; row < calls.generation.length; row += 1) {
    const here = (calls.held[row]! & HELD_BY_SERVICE) !== 0 && calls.service[row] === service
    if (here && calls.phase[row] === QUEUED && calls.orphan[row] === 1) count += 1
  }
  return count
}

/** Returns the transition by which a call leaves its service, or undefined if it was lost in transit. */
export function exitTransition(
  { calls }: Requests,
  row: number,
  outcome: Outcome,
): keyof typeof callMachine.edges | undefined {
  const orphan = calls.orphan[row] === 1
  if (outcome === TIMEOUT) return undefined
  if (outcome === CANCELLED) return 'cancelled'
  if (calls.startedAt[row]! > 0) return orphan ? 'forNobody' : outcome === OK ? 'answers' : 'fails'
  return outcome !== REFUSED ? 'errs' : orphan ? 'cancelled' : 'refuses'
}
