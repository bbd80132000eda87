import { nodeLetter } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { NodeViewData } from './data.ts'

const roles: Readonly<Record<NodeViewData['role'], readonly [words: string, tone: Tone]>> = {
  follower: ['follower', 'idle'],
  'follower.following': ['follower', 'idle'],
  'follower.leaderless': ['no leader', 'idle'],
  asking: ['pre-vote', 'caution'],
  candidate: ['candidate', 'caution'],
  leader: ['leader', 'fine'],
  'leader.confirmed': ['leader', 'fine'],
  'leader.unheard': ['isolated leader', 'caution'],
  down: ['down', 'failed'],
}

/** Names a node's role. A follower that has voted but has not yet heard from a leader shows its vote. */
export function roleOf(node: NodeViewData): string {
  const { isSaturated, leader, role, stalled, vote } = node
  if (stalled && isSaturated) return isLeading(node) ? 'blocked leader' : 'disk saturated'
  if (stalled) return isLeading(node) ? 'stalled leader' : 'disk stalled'
  if (role === 'follower.following') return `follows ${nodeLetter(leader)}`
  return role === 'follower.leaderless' && vote !== undefined ? `voted for ${nodeLetter(vote)}` : roles[role][0]
}

export const toneOf = ({ role, stalled }: NodeViewData): Tone => (stalled ? 'caution' : roles[role][1])

export const isLeading = ({ role }: NodeViewData): boolean => role.startsWith('leader')

/** Describes a node to screen readers. */
export function describeNode(node: NodeViewData): string {
  const cuts = node.cutTo.length > 0 ? `, cut to ${node.cutTo.map(nodeLetter).join(' ')}` : ''
  return `${nodeLetter(node.id)} ${roleOf(node)}, term ${node.term}${cuts}`
}

/** The colour and name of each state of a log entry. */
export const entryLooks = {
  confirmed: ['fine', 'committed'],
  open: ['caution', 'uncommitted'],
  risk: ['failed', 'conflicting'],
  lost: ['failed', 'overwritten'],
} as const
