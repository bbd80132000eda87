import type { Millis } from '../../base/units.ts'
import { createLog, type LogEntry, type RaftLog } from './log.ts'
import { type RaftRole, type RoleEdge, roleMachine } from './machine.ts'

/** Cluster settings. Standard Raft uses a majority for both quorums. */
export interface RaftConfig {
  /** The number of votes needed to win an election, including the candidate's own. */
  readonly electionQuorum: number
  /** The number of nodes that must store an entry to commit it, including the leader. */
  readonly writeQuorum: number
  /** A follower campaigns after one to two times this duration without contact from a leader. */
  readonly electionTimeout: Millis
  readonly heartbeat: Millis
  /** The maximum number of entries per AppendEntries message. */
  readonly maxBatchSize: number
  /** If false, every follower waits exactly `electionTimeout`. */
  readonly randomTimeouts: boolean
  /** Limits the random part of the timeout, which is otherwise up to `electionTimeout`. 0 means no limit. */
  readonly maxElectionJitter?: Millis
  /** Whether a node checks that it could win before incrementing its term. */
  readonly preVote: boolean
  /**
   * Whether a leader steps down after an election timeout without a majority. Also makes nodes ignore RequestVote
   * within an election timeout of hearing from a leader.
   */
  readonly checkQuorum: boolean
  /**
   * Follows hashicorp/raft (`runFollower`, `requestVote`): leader contact does not restart a follower's timer. When the
   * timer fires, the follower checks the time of the last contact, and it votes for nobody until such a check fails.
   */
  readonly periodicChecks?: boolean
}

/** A message between nodes. `term` is the sender's term, except in pre-votes, where it is the proposed term. */
export type RaftMessage = { readonly from: number; readonly term: number } & (
  | {
      readonly kind: 'AppendEntries'
      /** The index of the entry just before `entries`. */
      readonly prevLogIndex: number
      readonly prevLogTerm: number
      readonly entries: readonly LogEntry[]
      readonly leaderCommit: number
      /** Whether earlier entries are compacted, so that a snapshot replaces that part of the follower's log. */
      readonly snapshot: boolean
    }
  | {
      readonly kind: 'AppendEntriesResponse'
      /** The last matching index or, in a rejection, the index that did not match. */
      readonly index: number
      readonly rejected: boolean
      /** In a rejection, the highest index at which the logs might match. */
      readonly hint: number
      readonly hintTerm: number
    }
  | { readonly kind: 'Heartbeat'; readonly leaderCommit: number; readonly sentAt: Millis }
  | { readonly kind: 'HeartbeatResponse'; readonly sentAt: Millis }
  | {
      readonly kind: 'RequestVote'
      readonly preVote: boolean
      readonly lastLogIndex: number
      readonly lastLogTerm: number
    }
  | { readonly kind: 'RequestVoteResponse'; readonly preVote: boolean; readonly voteGranted: boolean }
)

/** Callbacks through which the Raft engine sends messages and reports state changes. */
export interface RaftEffects {
  send(to: number, message: RaftMessage): void
  /** Called after a node changes role. */
  onTransition(node: RaftNode, edge: RoleEdge): void
  /** Called when a node's commit index advances. `from` is the previous commit index. */
  onCommit(node: RaftNode, from: number): void
  /** Called for each entry truncated because it conflicts with the leader's log. */
  onOverwrite(node: RaftNode, index: number, command: number): void
  /** Called after a snapshot from leader `from` replaces the node's log up to `base`. */
  onSnapshot(node: RaftNode, from: number): void
  /** Returns a random number in [0, 1) for the next election timeout. */
  random(): number
  /** May replace Raft's rule for granting a vote. Undefined leaves the decision to that rule. */
  decideVote?(node: RaftNode, request: Extract<RaftMessage, { readonly kind: 'RequestVote' }>): boolean | undefined
  /** May replace Raft's commit rule, by returning the leader's commit index. */
  decideCommit?(leader: RaftNode): number | undefined
}

/** The node ID used when there is no known leader or no vote. */
export const NO_NODE = -1

/**
 * A follower's replication state, as in etcd: pipeline entries, or probe one message at a time until the logs match.
 */
export const STATE_REPLICATE = 0
export const STATE_PROBE = 1
/** A probe is in flight. Replication pauses until the follower responds to it or to a heartbeat. */
export const STATE_PROBE_SENT = 2

/** The state of a Raft node. All times are on the node's local clock. */
export interface RaftNode {
  readonly id: number
  role: RaftRole
  term: number
  /** The candidate that received this node's vote in the current term, or `NO_NODE`. */
  votedFor: number
  leader: number
  commitIndex: number
  readonly log: RaftLog
  /** When the node last heard from a leader, voted or campaigned. For a leader, the time of the last quorum check. */
  timerResetAt: Millis
  /** When the node last drew a timeout. With periodic checks, its timer runs from here instead of `timerResetAt`. */
  lastCheckAt: Millis
  /** How long the election timer runs. */
  randomizedElectionTimeout: Millis
  /** When this node last became leader. */
  electedAt: Millis
  lastHeartbeatAt: Millis
  /** The vote received from each node: 0 pending, 1 granted, 2 denied. */
  readonly votes: Uint8Array
  /** Leader state: the highest log index known to be replicated on each node. */
  readonly matchIndex: Int32Array
  readonly nextIndex: Int32Array
  readonly sentCommit: Int32Array
  readonly progress: Uint8Array
  /**
   * Whether each node has responded since the last quorum check. `ackedSentAt` holds the send time of the latest
   * heartbeat that it acknowledged.
   */
  readonly recentActive: Uint8Array
  readonly ackedSentAt: Float64Array
  /** When each node's latest heartbeat response arrived. */
  readonly lastAckAt: Float64Array
}

/** Creates a follower with no known leader and an empty log. */
export const createNode = (id: number, nodes: number, logCapacity = 2048): RaftNode => ({
  id,
  role: roleMachine.enter('follower'),
  term: 0,
  votedFor: NO_NODE,
  leader: NO_NODE,
  commitIndex: 0,
  log: createLog(logCapacity),
  timerResetAt: 0,
  lastCheckAt: 0,
  randomizedElectionTimeout: 0,
  electedAt: 0,
  lastHeartbeatAt: 0,
  votes: new Uint8Array(nodes),
  matchIndex: new Int32Array(nodes),
  nextIndex: new Int32Array(nodes).fill(1),
  sentCommit: new Int32Array(nodes),
  progress: new Uint8Array(nodes),
  recentActive: new Uint8Array(nodes),
  ackedSentAt: new Float64Array(nodes).fill(-Infinity),
  lastAckAt: Float64Array.from({ length: nodes }, (_, other) => (other === id ? Infinity : 0)),
})

/** Whether the node considers itself leader. A newer leader may exist. */
export const isLeader = ({ role }: RaftNode): boolean => role === 'leader.confirmed' || role === 'leader.unheard'

/** Counts the nodes known to store the leader's oldest uncommitted entry. No later entry has more replicas. */
export const pendingReplicaCount = ({ commitIndex, matchIndex }: RaftNode): number =>
  matchIndex.filter((index) => index > commitIndex).length

/** The smallest number of nodes that is more than half. */
export const majority = (nodes: number): number => Math.floor(nodes / 2) + 1

const sorted = new Float64Array(64)

/** The highest value that at least `count` of the nodes have reached. */
export function quorumValue(values: Uint8Array | Int32Array | Float64Array, count: number): number {
  const nodes = values.length
  for (let node = 0; node < nodes; node += 1) {
    const value = values[node]!
    let slot = node
    while (slot > 0 && sorted[slot - 1]! < value) {
      sorted[slot] = sorted[slot - 1]!
      slot -= 1
    }
    sorted[slot] = value
  }
  return sorted[count - 1]!
}
