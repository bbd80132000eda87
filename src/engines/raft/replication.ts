import { append, commandAt, entriesFrom, findConflictByTerm, termAt } from './log.ts'
import {
  quorumValue,
  type RaftConfig,
  type RaftEffects,
  type RaftMessage,
  type RaftNode,
  STATE_PROBE,
  STATE_PROBE_SENT,
  STATE_REPLICATE,
} from './node.ts'

type MessageOf<Kind> = Extract<RaftMessage, { readonly kind: Kind }>

/**
 * Sends one batch of AppendEntries. With `sendIfEmpty`, an empty message still carries the commit index. Returns true
 * if any entries were sent.
 */
export function sendAppend(
  node: RaftNode,
  to: number,
  { maxBatchSize }: RaftConfig,
  effects: RaftEffects,
  sendIfEmpty = true,
): boolean {
  const { commitIndex, id, log, nextIndex, progress, term, sentCommit } = node
  if (progress[to] === STATE_PROBE_SENT) return false
  const snapshot = nextIndex[to]! <= log.base
  const prevLogIndex = snapshot ? log.base : nextIndex[to]! - 1
  const entries = entriesFrom(log, prevLogIndex + 1, maxBatchSize)
  if (entries.length === 0 && !sendIfEmpty) return false
  const prevLogTerm = termAt(log, prevLogIndex)
  effects.send(to, {
    kind: 'AppendEntries',
    from: id,
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: commitIndex,
    snapshot,
  })
  sentCommit[to] = commitIndex
  if (entries.length === 0) return false
  // While probing, nextIndex only advances once the response shows where the logs match.
  if (progress[to] === STATE_REPLICATE) nextIndex[to] = prevLogIndex + entries.length + 1
  else progress[to] = STATE_PROBE_SENT
  return true
}

/** Sends AppendEntries to every peer. */
export function broadcastAppend(node: RaftNode, config: RaftConfig, effects: RaftEffects): void {
  for (let to = 0; to < node.nextIndex.length; to += 1) if (to !== node.id) sendAppend(node, to, config, effects)
}

/** Advances the commit index. It never decreases here. */
export function commitTo(node: RaftNode, index: number, effects: RaftEffects): void {
  const from = node.commitIndex
  if (index <= from) return
  node.commitIndex = index
  effects.onCommit(node, from)
}

/**
 * Commits up to the highest entry stored on a write quorum, provided that it is from the current term. An entry from
 * an earlier term can be overwritten even when a majority has it (Raft § 5.4.2).
 */
export function maybeCommit(node: RaftNode, { writeQuorum }: RaftConfig, effects: RaftEffects): boolean {
  const decided = effects.decideCommit?.(node)
  const index = decided ?? quorumValue(node.matchIndex, writeQuorum)
  if (index <= node.commitIndex || (decided === undefined && termAt(node.log, index) !== node.term)) return false
  commitTo(node, index, effects)
  return true
}

/** Appends the leader's entries if the log matches at `prevLogIndex`. Otherwise rejects them with a hint. */
export function handleAppendEntries(node: RaftNode, message: MessageOf<'AppendEntries'>, effects: RaftEffects): void {
  const { id, log, term } = node
  const { leaderCommit, entries, from, prevLogIndex, prevLogTerm, snapshot } = message
  // Compacted entries were committed, so they are assumed to match.
  if (prevLogIndex >= log.base && termAt(log, prevLogIndex) !== prevLogTerm) {
    if (!snapshot) {
      const hint = findConflictByTerm(log, prevLogIndex, prevLogTerm)
      const hintTerm = termAt(log, hint)
      effects.send(from, {
        kind: 'AppendEntriesResponse',
        from: id,
        term,
        index: prevLogIndex,
        rejected: true,
        hint,
        hintTerm,
      })
      return
    }
    if (log.last > prevLogIndex) truncateLog(node, prevLogIndex + 1, effects)
    log.base = prevLogIndex
    log.last = prevLogIndex
    log.terms[prevLogIndex % log.terms.length] = prevLogTerm
    effects.onSnapshot(node, from)
    commitTo(node, prevLogIndex, effects)
  }
  let index = prevLogIndex
  for (const entry of entries) {
    index += 1
    if (index <= log.base || termAt(log, index) === entry.term) continue
    if (index <= log.last) truncateLog(node, index, effects)
    if (append(log, entry.term, entry.command, node.commitIndex)) continue
    index -= 1
    break
  }
  commitTo(node, Math.min(leaderCommit, index), effects)
  effects.send(from, { kind: 'AppendEntriesResponse', from: id, term, index, rejected: false, hint: 0, hintTerm: 0 })
}

/**
 * Deletes all entries from index `first` on. With safe quorums none of them is committed, and etcd would panic
 * otherwise. This engine overwrites them, to model systems that acknowledge writes too early.
 */
function truncateLog(node: RaftNode, first: number, effects: RaftEffects): void {
  const { log } = node
  if (node.commitIndex >= first) node.commitIndex = first - 1
  for (let index = first; index <= log.last; index += 1) effects.onOverwrite(node, index, commandAt(log, index))
  log.last = first - 1
}

/** Updates a follower's replication progress, then commits and sends more entries if possible. */
export function handleAppendEntriesResponse(
  node: RaftNode,
  response: MessageOf<'AppendEntriesResponse'>,
  config: RaftConfig,
  effects: RaftEffects,
): void {
  const { recentActive, log, matchIndex, nextIndex, progress, sentCommit } = node
  const { from, index } = response
  recentActive[from] = 1
  const matched = matchIndex[from]!
  if (response.rejected) {
    const isReplicating = progress[from] === STATE_REPLICATE
    // Ignore a stale, reordered rejection.
    if (isReplicating ? index <= matched : nextIndex[from]! - 1 !== index) return
    const probeIndex = response.hintTerm > 0 ? findConflictByTerm(log, response.hint, response.hintTerm) : response.hint
    nextIndex[from] = isReplicating ? matched + 1 : Math.max(Math.min(index, probeIndex + 1), matched + 1)
    sentCommit[from] = Math.min(sentCommit[from]!, nextIndex[from]! - 1)
    progress[from] = STATE_PROBE
    // If the probe cannot back up further, wait for the next heartbeat. Retrying now would loop forever when a second
    // leader in the same term has overwritten the follower's matched entries.
    if (isReplicating || nextIndex[from]! <= index) sendAppend(node, from, config, effects)
    return
  }
  if (index < matched || (index === matched && progress[from] === STATE_REPLICATE)) return
  matchIndex[from] = index
  if (progress[from] === STATE_REPLICATE) nextIndex[from] = Math.max(nextIndex[from]!, index + 1)
  else nextIndex[from] = index + 1
  progress[from] = STATE_REPLICATE
  if (maybeCommit(node, config, effects)) broadcastAppend(node, config, effects)
  else if (node.commitIndex > sentCommit[from]! && sentCommit[from]! < nextIndex[from]! - 1)
    sendAppend(node, from, config, effects)
  while (sendAppend(node, from, config, effects, false));
}
