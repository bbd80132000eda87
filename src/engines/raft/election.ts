import type { Millis } from '../../base/units.ts'
import { append, termAt } from './log.ts'
import { type RoleEdge, roleMachine } from './machine.ts'
import {
  isLeader,
  NO_NODE,
  type RaftConfig,
  type RaftEffects,
  type RaftMessage,
  type RaftNode,
  STATE_PROBE,
} from './node.ts'
import { broadcastAppend, maybeCommit } from './replication.ts'

type MessageOf<Kind> = Extract<RaftMessage, { readonly kind: Kind }>

/** Changes the node's role and reports the transition. */
export function transition(node: RaftNode, edge: RoleEdge, effects: RaftEffects): void {
  node.role = roleMachine.next(node.role, edge)
  effects.onTransition(node, edge)
}

/** Draws the node's next election timeout. */
export function drawTimeout(node: RaftNode, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  node.lastCheckAt = now
  node.randomizedElectionTimeout = randomizeTimeout(config, () => effects.random())
}

/** Draws an election timeout. `random` is not called if timeouts are not randomized. */
export function randomizeTimeout(config: RaftConfig, random: () => number): Millis {
  const { electionTimeout, maxElectionJitter = 0, randomTimeouts } = config
  if (!randomTimeouts) return electionTimeout
  const isLimited = maxElectionJitter > 0 && maxElectionJitter < electionTimeout
  return isLimited ? electionTimeout + maxElectionJitter * random() : electionTimeout * (1 + random())
}

/** Sets the term, forgets the leader and restarts the election timer with a new randomized timeout. */
export function resetTerm(node: RaftNode, term: number, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  if (node.term !== term) node.votedFor = NO_NODE
  node.term = term
  node.leader = NO_NODE
  node.timerResetAt = now
  drawTimeout(node, now, config, effects)
}

/** Makes the node a follower in `term`. `leader` is `NO_NODE` if the leader is unknown. */
export function becomeFollower(
  node: RaftNode,
  term: number,
  leader: number,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
  stepsDown = false,
): void {
  resetTerm(node, term, now, config, effects)
  if (isLeader(node)) transition(node, stepsDown ? 'stepsDown' : 'outdated', effects)
  else if (node.role === 'asking') transition(node, 'withdraws', effects)
  else if (node.role === 'candidate') transition(node, 'concedes', effects)
  else if (leader === NO_NODE && node.role !== 'follower.leaderless') transition(node, 'yields', effects)
  if (leader !== NO_NODE) recordLeaderContact(node, leader, now, effects)
}

/** Records contact from the current leader and restarts the election timer. */
export function recordLeaderContact(node: RaftNode, leader: number, now: Millis, effects: RaftEffects): void {
  node.timerResetAt = now
  node.leader = leader
  if (node.role !== 'follower.following') transition(node, 'hears', effects)
}

/** Sends RequestVote to all peers. A pre-vote polls them without incrementing the term. */
export function campaign(
  node: RaftNode,
  preVote: boolean,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  const { id, log, votes } = node
  const term = node.term + 1
  if (preVote) node.leader = NO_NODE
  else {
    resetTerm(node, term, now, config, effects)
    node.votedFor = id
  }
  votes.fill(0)
  votes[id] = 1
  if (!preVote) transition(node, node.role === 'asking' ? 'stands' : 'timesOut', effects)
  else if (node.role !== 'asking') transition(node, node.role === 'candidate' ? 'splits' : 'asks', effects)
  const request: RaftMessage = {
    kind: 'RequestVote',
    from: id,
    term,
    preVote,
    lastLogIndex: log.last,
    lastLogTerm: termAt(log, log.last),
  }
  for (let to = 0; to < votes.length; to += 1) if (to !== id) effects.send(to, request)
  tallyVotes(node, now, config, effects)
}

/** Counts the votes received and changes role if the election is won or lost. */
function tallyVotes(node: RaftNode, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  let granted = 0
  let rejected = 0
  for (const vote of node.votes) {
    if (vote === 1) granted += 1
    else if (vote === 2) rejected += 1
  }
  if (granted < config.electionQuorum) {
    if (rejected > node.votes.length - config.electionQuorum)
      becomeFollower(node, node.term, NO_NODE, now, config, effects)
  } else if (node.role === 'asking') campaign(node, false, now, config, effects)
  else becomeLeader(node, now, config, effects)
}

/** Takes office: resets replication progress and appends a no-op entry for the new term. */
function becomeLeader(node: RaftNode, now: Millis, config: RaftConfig, effects: RaftEffects): void {
  const { recentActive, ackedSentAt, id, log, matchIndex, nextIndex, progress, sentCommit } = node
  transition(node, 'wins', effects)
  resetTerm(node, node.term, now, config, effects)
  node.leader = id
  node.electedAt = now
  node.lastHeartbeatAt = now
  nextIndex.fill(log.last + 1)
  matchIndex.fill(0)
  sentCommit.fill(0)
  progress.fill(STATE_PROBE)
  recentActive.fill(0)
  ackedSentAt.fill(-Infinity)
  recentActive[id] = 1
  ackedSentAt[id] = Infinity
  append(log, node.term, 0, node.commitIndex)
  matchIndex[id] = log.last
  maybeCommit(node, config, effects)
  broadcastAppend(node, config, effects)
}

/** Responds to RequestVote. A pre-vote does not change the voter's state. */
export function handleRequestVote(
  node: RaftNode,
  request: MessageOf<'RequestVote'>,
  now: Millis,
  effects: RaftEffects,
): void {
  const { id, log, term } = node
  const ownTerm = termAt(log, log.last)
  const canVote =
    node.votedFor === request.from ||
    (node.votedFor === NO_NODE && node.leader === NO_NODE) ||
    (request.preVote && request.term > term)
  const granted =
    effects.decideVote?.(node, request) ??
    (canVote &&
      (request.lastLogTerm > ownTerm || (request.lastLogTerm === ownTerm && request.lastLogIndex >= log.last)))
  // A granted vote carries the requested term. With the voter's lower term, a pre-vote would be discarded as stale.
  effects.send(request.from, {
    kind: 'RequestVoteResponse',
    from: id,
    term: granted ? request.term : term,
    preVote: request.preVote,
    voteGranted: granted,
  })
  if (!granted || request.preVote) return
  node.timerResetAt = now
  node.votedFor = request.from
}

/** Records a vote. Only the first response from each node counts. */
export function handleRequestVoteResponse(
  node: RaftNode,
  response: MessageOf<'RequestVoteResponse'>,
  now: Millis,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  if (node.role !== (response.preVote ? 'asking' : 'candidate') || node.votes[response.from] !== 0) return
  node.votes[response.from] = response.voteGranted ? 1 : 2
  tallyVotes(node, now, config, effects)
}
