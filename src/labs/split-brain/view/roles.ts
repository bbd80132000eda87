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
  'leader.unheard': ['isolated leader', 'failed'],
  down: ['down', 'failed'],
}

export const roleOf = ({ leader, role, stalled }: NodeViewData): string =>
  stalled ? 'disk stalled' : role === 'follower.following' ? `follows ${nodeLetter(leader)}` : roles[role][0]

export const toneOf = ({ role, stalled }: NodeViewData): Tone => (stalled ? 'caution' : roles[role][1])

export const isLeading = ({ role }: NodeViewData): boolean => role.startsWith('leader')
