import { formatNumber, nodeLetter } from '../../../base/units.ts'
import { type InterceptEvent, intercept, type MessageText } from '../../../kits/interception.ts'
import type { TracedMessage } from '../../../kits/tracing.ts'
import { classifyMessage, indexIn, traced } from './message-kinds.ts'
import type { ClusterContext, ClusterEvent, ClusterWorld } from './world.ts'

/** The name of each kind of Raft message, and what it says given its term and log index. */
const texts: Readonly<Record<number, readonly [string, (term: string, index: string) => string]>> = {
  [traced.heartbeat]: ['heartbeat', (term, index) => `It carries term ${term} and commit index ${index}.`],
  [traced.entries]: ['AppendEntries', (term, index) => `It carries term ${term} and log entries up to index ${index}.`],
  [traced.voteRequest]: [
    'RequestVote',
    (term, index) => `It asks for a vote in term ${term}, with last log index ${index}.`,
  ],
  [traced.vote]: ['vote', (term) => `It grants a vote in term ${term}.`],
  [traced.preVoteRequest]: [
    'pre-vote request',
    (term, index) => `It asks for a pre-vote for term ${term}, with last log index ${index}.`,
  ],
  [traced.preVote]: ['pre-vote', (term) => `It grants a pre-vote for term ${term}.`],
}

/** Puts a traced message between two nodes into words. */
export function readRaftMessage({ about, detail, from, kind, to }: TracedMessage): MessageText {
  const [name, tell] = texts[kind]!
  const content = tell(formatNumber(about), formatNumber(detail))
  return { kind: name, sender: nodeLetter(from), receiver: nodeLetter(to), content }
}

function delivers(event: ClusterEvent, { about, detail, from, kind, to }: TracedMessage): boolean {
  if (event.type !== 'message' || event.to !== to) return false
  const { message } = event
  return (
    message.from === from && classifyMessage(message) === kind && message.term === about && indexIn(message) === detail
  )
}

export function interceptMessage(world: ClusterWorld, event: InterceptEvent, ctx: ClusterContext): void {
  intercept(world.replicas.messages, world.interceptions, { read: readRaftMessage, delivers }, event, ctx)
}
