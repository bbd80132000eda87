import type { Millis } from '../../base/units.ts'
import {
  becomeFollower,
  campaign,
  drawTimeout,
  handleRequestVote,
  handleRequestVoteResponse,
  randomizeTimeout,
  recordLeaderContact,
  resetTerm,
  transition,
} from './election.ts'
import { append, termAt } from './log.ts'
import { roleMachine } from './machine.ts'
import {
  createNode,
  isLeader,
  majority,
  NO_NODE,
  quorumValue,
  type RaftConfig,
  type RaftEffects,
  type RaftMessage,
  type RaftNode,
  STATE_PROBE,
  STATE_PROBE_SENT,
  STATE_REPLICATE,
} from './node.ts'
import {
  broadcastAppend,
  commitTo,
  handleAppendEntries,
  handleAppendEntriesResponse,
  maybeCommit,
  sendAppend,
} from './replication.ts'

/*
 * Raft with fixed membership, following etcd-io/raft (commit cdfbeed, raft.go). Functions take the node's local time
 * as `now` and report their results through `effects`.
 */

/**
 * Creates a cluster in which `leader` has won term 1 and committed its no-op entry on all nodes. `random` randomizes
 * the initial election timeouts.
 */
export function createCluster(
  nodes: number,
  leader: number,
  config: RaftConfig,
  random: () => number,
  logCapacity?: number,
): RaftNode[] {
  return Array.from({ length: nodes }, (_, id) => {
    const node = createNode(id, nodes, logCapacity)
    append(node.log, 1, 0, 0)
    node.role = roleMachine.enter(id === leader ? 'leader' : 'follower')
    node.randomizedElectionTimeout = randomizeTimeout(config, random)
    node.term = 1
    node.votedFor = leader
    node.leader = leader
    node.commitIndex = 1
    node.matchIndex.fill(1)
    node.nextIndex.fill(2)
    node.sentCommit.fill(1)
    node.recentActive.fill(1)
    node.ackedSentAt.fill(0)
    node.ackedSentAt[id] = Infinity
    return node
  })
}

/** The node's local time at which `tick` must next be called. */
export function nextTickAt(node: RaftNode, { electionTimeout, heartbeat, periodicChecks }: RaftConfig): Millis {
  if (node.role === 'down') return Infinity
  if (isLeader(node)) return Math.min(node.timerResetAt + electionTimeout, node.lastHeartbeatAt + heartbeat)
  return (periodicChecks ? node.lastCheckAt : node.timerResetAt) + node.randomizedElectionTimeout
}

/** Runs expired timers: heartbeats and the quorum check on a leader, or the election timeout on other nodes. */
export function tick(node: RaftNode, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  if (now < nextTickAt(node, config)) return
  if (!isLeader(node)) {
    if (config.periodicChecks) {
      drawTimeout(node, now, config, effects)
      if (now < node.timerResetAt + config.electionTimeout) return
    }
    node.timerResetAt = now
    campaign(node, config.preVote, now, config, effects)
    return
  }
  if (now >= node.timerResetAt + config.electionTimeout) {
    node.timerResetAt = now
    if (config.checkQuorum && quorumValue(node.recentActive, majority(node.recentActive.length)) === 0) {
      becomeFollower(node, node.term, NO_NODE, now, config, effects, true)
      return
    }
    node.recentActive.fill(0)
    node.recentActive[node.id] = 1
  }
  if (now < node.lastHeartbeatAt + config.heartbeat) return
  node.lastHeartbeatAt = now
  if (node.role === 'leader.confirmed' && isIsolated(node, now, config)) transition(node, 'unheard', effects)
  sendHeartbeats(node, now, effects)
}

/** Whether no majority has responded for more than three heartbeat intervals. Used for display only. */
const isIsolated = ({ lastAckAt, electedAt }: RaftNode, now: Millis, { heartbeat }: RaftConfig): boolean =>
  now - Math.max(electedAt, quorumValue(lastAckAt, majority(lastAckAt.length))) > 3 * heartbeat

/** Sends a heartbeat to every peer. Also used to confirm leadership for a ReadIndex read. */
export function sendHeartbeats(node: RaftNode, now: Millis, effects: RaftEffects): void {
  const { commitIndex, id, matchIndex, term } = node
  for (let to = 0; to < matchIndex.length; to += 1) {
    if (to !== id)
      effects.send(to, {
        kind: 'Heartbeat',
        from: id,
        term,
        leaderCommit: Math.min(matchIndex[to]!, commitIndex),
        sentAt: now,
      })
  }
}

/** The send time of the latest heartbeat acknowledged by a majority, or −Infinity if there is none. */
export const quorumAckTime = ({ ackedSentAt }: RaftNode): Millis =>
  quorumValue(ackedSentAt, majority(ackedSentAt.length))

/** Whether the node is a leader whose uncommitted entries fill less than half of its log capacity. */
export const canPropose = (node: RaftNode): boolean =>
  isLeader(node) && node.log.last - node.commitIndex < node.log.terms.length / 2

/** Appends a command (a positive ID) and starts replicating it. Returns false if the node cannot accept proposals. */
export function propose(node: RaftNode, command: number, config: RaftConfig, effects: RaftEffects): boolean {
  const { commitIndex, id, log, matchIndex, term } = node
  if (!canPropose(node) || !append(log, term, command, commitIndex)) return false
  matchIndex[id] = log.last
  maybeCommit(node, config, effects)
  broadcastAppend(node, config, effects)
  return true
}

/** Processes an incoming message. */
export function step(
  node: RaftNode,
  message: RaftMessage,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  if (message.term < node.term) {
    handleStaleTerm(node, message, config, effects)
    return
  }
  if (message.term > node.term) {
    const { from, kind, term } = message
    // With check-quorum, ignore RequestVote within an election timeout of hearing from the leader.
    const inLease = config.checkQuorum && node.leader !== NO_NODE && now - node.timerResetAt < config.electionTimeout
    const followsAnother = config.periodicChecks && node.leader !== NO_NODE && node.leader !== from
    if (kind === 'RequestVote' && (inLease || followsAnother)) return
    const isPreVote =
      (kind === 'RequestVote' && message.preVote) ||
      (kind === 'RequestVoteResponse' && message.preVote && message.voteGranted)
    const leader = kind === 'AppendEntries' || kind === 'Heartbeat' ? from : NO_NODE
    if (!isPreVote) becomeFollower(node, term, leader, now, config, effects)
  }
  switch (message.kind) {
    case 'AppendEntries':
    case 'Heartbeat':
      // A small election quorum allows two leaders in one term. They ignore each other.
      if (!isLeader(node)) handleLeaderMessage(node, message, now, config, effects)
      return
    case 'AppendEntriesResponse':
      if (isLeader(node)) handleAppendEntriesResponse(node, message, config, effects)
      return
    case 'HeartbeatResponse':
      if (isLeader(node)) handleHeartbeatResponse(node, message, now, config, effects)
      return
    case 'RequestVote':
      handleRequestVote(node, message, now, effects)
      return
    case 'RequestVoteResponse':
      handleRequestVoteResponse(node, message, now, config, effects)
  }
}

/**
 * Tells a sender with a stale term about the current one. This lets a node rejoin when its vote requests are ignored.
 */
function handleStaleTerm(node: RaftNode, message: RaftMessage, config: RaftConfig, effects: RaftEffects): void {
  const { id, term } = node
  const { from, kind } = message
  if (kind === 'AppendEntries' || kind === 'Heartbeat') {
    if (!config.checkQuorum && !config.preVote) return
    effects.send(from, {
      kind: 'AppendEntriesResponse',
      from: id,
      term,
      index: 0,
      rejected: false,
      hint: 0,
      hintTerm: 0,
    })
  } else if (kind === 'RequestVote' && message.preVote) {
    effects.send(from, { kind: 'RequestVoteResponse', from: id, term, preVote: true, voteGranted: false })
  }
}

function handleLeaderMessage(
  node: RaftNode,
  message: Extract<RaftMessage, { readonly kind: 'AppendEntries' | 'Heartbeat' }>,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  const { from, kind, term } = message
  if (node.role === 'asking' || node.role === 'candidate') becomeFollower(node, term, from, now, config, effects)
  else recordLeaderContact(node, from, now, effects)
  if (kind === 'AppendEntries') {
    handleAppendEntries(node, message, effects)
    return
  }
  commitTo(node, Math.min(message.leaderCommit, node.log.last), effects)
  effects.send(from, { kind: 'HeartbeatResponse', from: node.id, term, sentAt: message.sentAt })
}

/** Marks the follower as active and resends any entries that it is missing. */
function handleHeartbeatResponse(
  node: RaftNode,
  { from, sentAt }: Extract<RaftMessage, { readonly kind: 'HeartbeatResponse' }>,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  const { recentActive, ackedSentAt, log, matchIndex, progress } = node
  recentActive[from] = 1
  node.lastAckAt[from] = now
  if (sentAt > ackedSentAt[from]!) ackedSentAt[from] = sentAt
  if (progress[from] === STATE_PROBE_SENT) progress[from] = STATE_PROBE
  if (matchIndex[from]! < log.last || progress[from] !== STATE_REPLICATE) sendAppend(node, from, config, effects)
  if (node.role === 'leader.unheard' && !isIsolated(node, now, config)) transition(node, 'heard', effects)
}

export function crash(node: RaftNode, effects: RaftEffects): void {
  if (node.role !== 'down') transition(node, 'crashes', effects)
}

/** Restarts a crashed node with its persisted term, vote, log and commit index. */
export function restart(node: RaftNode, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  if (node.role !== 'down') return
  transition(node, 'restarts', effects)
  resetTerm(node, node.term, now, config, effects)
}

/** What a leader checks before serving a read. See `canServeRead`. */
export type ReadMode = 'leader' | 'confirmed' | 'lease' | 'leading'

/**
 * Whether a leader may serve a read that arrived at local time `receivedAt`:
 * - `leader`: always.
 * - `confirmed`: once a majority has acknowledged a heartbeat sent since the read arrived (ReadIndex).
 * - `lease`: if a majority has acknowledged a heartbeat sent less than `lease` ago.
 * - `leading`: until it steps down, as with etcd's lease option.
 * All modes but the first also need a committed entry from the current term. Until then, the leader may not know what
 * its predecessors committed.
 */
export function canServeRead(node: RaftNode, mode: ReadMode, receivedAt: Millis, now: Millis, lease: Millis): boolean {
  if (!isLeader(node)) return false
  if (mode === 'leader') return true
  if (termAt(node.log, node.commitIndex) !== node.term) return false
  if (mode === 'leading') return true
  return mode === 'confirmed' ? quorumAckTime(node) >= receivedAt : now - quorumAckTime(node) < lease
}
