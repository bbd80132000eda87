import type { RaftMessage } from '../../../engines/raft/node.ts'
import { UNTRACED } from '../../../kits/replicas/nodes.ts'

/** What the trace records for the picture. A client's request has the node that received it at both ends. */
export const traced = { heartbeat: 0, entries: 1, voteRequest: 2, vote: 3, write: 4, read: 5 } as const

/** Acknowledgements and denied votes are not traced. */
export function classifyMessage(message: RaftMessage): number {
  if (message.kind === 'Heartbeat') return traced.heartbeat
  if (message.kind === 'AppendEntries') return message.entries.length > 0 ? traced.entries : UNTRACED
  if (message.kind === 'RequestVote') return traced.voteRequest
  return message.kind === 'RequestVoteResponse' && message.voteGranted ? traced.vote : UNTRACED
}

/** The outcomes in the activity log, whose code is the index here times the number of sides, plus the side. */
export const outcomes = ['decided', 'fresh', 'stale', 'refused', 'unanswered', 'queued'] as const
