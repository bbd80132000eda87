import { defineMachine } from '../../machine/machine.ts'
import { ALIVE, SUSPECT, stateOf, UNKNOWN } from './member.ts'

/** State machine for one member in one observer's membership list. */
export const memberMachine = defineMachine({
  title: 'Member state at one observer',
  rows: { narrow: ['. . alive', '.', '. . suspect', '.', 'dead . . . left', '. . unknown'] },
  initial: 'alive',
  states: {
    alive: {
      label: 'Alive',
      description: 'The observer considers the member healthy and continues to monitor it.',
      tone: 'fine',
    },
    suspect: {
      label: 'Suspect',
      description: 'The member did not respond. It must refute the suspicion before the suspicion timeout expires.',
      tone: 'suspect',
    },
    dead: {
      label: 'Dead',
      description:
        'The member was declared dead by this observer or another node. In SWIM, only an alive message with a ' +
        'higher incarnation number revives it.',
      tone: 'failed',
    },
    left: {
      label: 'Left',
      description: 'The member left the cluster gracefully, so it does not count as failed.',
      tone: 'idle',
    },
    unknown: {
      label: 'Unknown',
      description:
        'The member is not in the observer’s list: it has not been discovered yet, or its entry was reaped (deleted).',
      tone: 'plain',
    },
  },
  edges: {
    suspects: {
      from: 'alive',
      to: 'suspect',
      label: 'if no ack',
      description: 'Direct and indirect probes got no response, or another node reported the member as suspect.',
      numbers: ['member', 'observer', 'incarnation', 'accuser'],
      rule: 'suspected incarnation {incarnation} ≥ known incarnation; reported by node {accuser}',
      message: 'Node n{observer} began to suspect n{member}, because the probes from n{accuser} got no response',
      tone: 'suspect',
    },
    accuses: {
      from: 'suspect',
      to: 'suspect',
      label: 'if confirmed',
      description:
        'Another node also suspects the member. Each independent confirmation shortens the suspicion timeout.',
      reason: 'Another node suspects it too, which leaves {left} to refute that',
      numbers: ['member', 'observer', 'confirmations', 'left:ms'],
      rule: 'independent confirmations: {confirmations}; {left} left to refute',
      tone: 'suspect',
      quiet: true,
    },
    refutes: {
      from: 'suspect',
      to: 'alive',
      label: 'if refuted',
      description:
        'The member broadcast an alive message with a higher incarnation number, which overrides the suspicion.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'alive incarnation {incarnation} > suspected incarnation',
      message:
        'Node n{observer} learned that n{member} had refuted the suspicion with the higher incarnation number {incarnation}',
      tone: 'fine',
    },
    confirms: {
      hasProgress: true,
      from: 'suspect',
      to: 'dead',
      label: 'after timeout',
      description: 'The observer’s suspicion timeout expired without a refutation.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'suspicion timeout expired for incarnation {incarnation}',
      message: 'Node n{observer} marked n{member} dead, because it did not show in time that it was alive',
      tone: 'failed',
    },
    condemns: {
      from: ['alive', 'suspect'],
      to: 'dead',
      label: 'if told dead',
      description: 'Another node declared the member dead before this observer did.',
      numbers: ['member', 'observer', 'incarnation', 'accuser'],
      rule: 'dead incarnation {incarnation} ≥ known incarnation; declared by node {accuser}',
      message: 'Node n{observer} marked n{member} dead, because n{accuser} reported it',
      tone: 'failed',
    },
    drops: {
      from: 'alive',
      to: 'dead',
      label: 'if no ack',
      description: 'A probe got no response. Suspicion is disabled, so the member is declared dead immediately.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'probe failed and suspicion is disabled',
      message: 'Node n{observer} marked n{member} dead, because its probe got no response and suspicion was disabled',
      tone: 'failed',
    },
    quiets: {
      hasProgress: true,
      from: 'alive',
      to: 'suspect',
      label: 'if no heartbeat',
      description: 'The time since the last heartbeat reached the suspect timeout.',
      numbers: ['member', 'observer', 'silent:ms', 'limit:ms'],
      rule: 'no heartbeat for {silent} ≥ {limit}',
      message:
        'Node n{observer} began to suspect n{member} after {silent} without a heartbeat, with a suspect timeout of {limit}',
      tone: 'suspect',
    },
    expires: {
      hasProgress: true,
      from: 'suspect',
      to: 'dead',
      label: 'after timeout',
      description: 'No heartbeat arrived while the member was suspect.',
      numbers: ['member', 'observer', 'silent:ms', 'limit:ms'],
      rule: 'no heartbeat for {silent} ≥ {limit}',
      message:
        'Node n{observer} marked n{member} dead after {silent} without a heartbeat, with a dead timeout of {limit}',
      tone: 'failed',
    },
    convicts: {
      hasProgress: true,
      from: 'alive',
      to: 'dead',
      label: 'if phi high',
      description:
        'The heartbeat is so overdue, compared with past intervals, ' +
        'that the suspicion level phi reached its threshold.',
      numbers: ['member', 'observer', 'silent:ms', 'phi'],
      rule: 'phi {phi} ≥ threshold {phiThreshold} after {silent} without a heartbeat',
      message: 'Node n{observer} marked n{member} dead, because phi reached {phi} after {silent} without a heartbeat',
      tone: 'failed',
    },
    beats: {
      from: ['unknown', 'suspect', 'dead', 'left'],
      to: 'alive',
      label: 'heartbeat',
      description: 'A heartbeat arrived, so the member is marked alive.',
      numbers: ['member', 'observer'],
      rule: 'heartbeat received from node {member}',
      message: 'Node n{observer} received a heartbeat from n{member}',
      tone: 'fine',
    },
    renews: {
      from: 'alive',
      to: 'alive',
      label: 'new incarnation',
      description: 'The member raised its incarnation number to refute a suspicion that never reached this observer.',
      reason: 'It raised its incarnation number to {incarnation}, to refute a suspicion elsewhere',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'alive incarnation {incarnation} > known incarnation',
      quiet: true,
    },
    leaves: {
      from: ['alive', 'suspect'],
      to: 'left',
      label: 'graceful leave',
      description: 'The member announced that it is leaving the cluster.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'leave incarnation {incarnation} ≥ known incarnation',
      message: 'Node n{observer} learned that n{member} had left',
      tone: 'idle',
    },
    rejoins: {
      from: ['dead', 'left'],
      to: 'alive',
      label: 'rejoined',
      description: 'The member is alive with a higher incarnation number. It restarted or was wrongly declared dead.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'alive incarnation {incarnation} > incarnation at which it died or left',
      message: 'Node n{observer} marked n{member} alive again, at the higher incarnation number {incarnation}',
      tone: 'fine',
    },
    joins: {
      from: 'unknown',
      to: 'alive',
      label: 'joined',
      description:
        'The observer discovers a member. It has no earlier entry to compare with, so it accepts any ' +
        'incarnation number.',
      numbers: ['member', 'observer', 'incarnation'],
      rule: 'unknown member reported alive at incarnation {incarnation}',
      message: 'Node n{observer} discovered n{member}',
      tone: 'fine',
    },
    forgets: {
      from: ['dead', 'left'],
      to: 'unknown',
      label: 'reaped',
      description: 'The observer deleted the entry of a dead or departed member after the retention period.',
      numbers: ['member', 'observer'],
      message: 'Node n{observer} removed n{member} from its list at the end of the retention period',
      tone: 'idle',
    },
  },
})

/** A member state transition. The names appear in shared links and must not change. */
export type MemberEdge = (typeof memberMachine.partNames)[number]

/**
 * Transitions indexed by old state, then new state (alive, suspect, dead, left). Dead and left can only become alive.
 */
type TransitionTable = readonly (readonly MemberEdge[])[]

/** SWIM transitions caused by an update from another node. */
const gossipTransitions: TransitionTable = [
  ['renews', 'suspects', 'condemns', 'leaves'],
  ['refutes', 'accuses', 'condemns', 'leaves'],
  ['rejoins'],
  ['rejoins'],
]
/** SWIM transitions caused by the observer's own probe or timer. */
const localTransitions: TransitionTable = [
  ['renews', 'suspects', 'drops', 'leaves'],
  ['refutes', 'accuses', 'confirms', 'leaves'],
  ['rejoins'],
  ['rejoins'],
]
/**
 * Returns the diagram edges for a change between two encoded beliefs (see `member.ts`). `own` is true if the observer
 * detected the change itself. An unknown member always passes through `joins` first.
 */
export function getSwimEdges(before: number, after: number, own: boolean): readonly MemberEdge[] {
  if (after === UNKNOWN) return ['forgets']
  const to = stateOf(after)
  if (before === UNKNOWN) return to === ALIVE ? ['joins'] : ['joins', gossipTransitions[ALIVE]?.[to] as MemberEdge]
  return [(own ? localTransitions : gossipTransitions)[stateOf(before)]?.[to] as MemberEdge]
}

/**
 * Returns the diagram edges for a change made by a heartbeat detector. `phi` selects phi accrual over fixed timeouts.
 */
export function getHeartbeatEdges(before: number, after: number, own: boolean, phi: boolean): readonly MemberEdge[] {
  const from = before === UNKNOWN ? ALIVE : stateOf(before)
  const to = stateOf(after)
  if (to === ALIVE) return ['beats']
  if (!own) return [...(before === UNKNOWN ? (['beats'] as const) : []), gossipTransitions[from]?.[to] as MemberEdge]
  if (from === SUSPECT) return ['expires']
  if (phi) return ['convicts']
  return to === SUSPECT ? ['quiets'] : ['quiets', 'expires']
}
