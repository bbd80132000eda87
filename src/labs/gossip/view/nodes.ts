import type { PressRequest } from '../../../view/touch/controls.ts'
import {
  DECLARED_DEAD_FLAG,
  type NodeStatus,
  nodeStatuses,
  type PropagationFrame,
  SLOW_FLAG,
  STATUS_MASK,
  SUSPECTED_FLAG,
} from './data/propagation.ts'

const statusText: Readonly<Record<NodeStatus, string>> = {
  ignorant: 'has not received the rumor',
  knows: 'has the rumor',
  fresh: 'received the rumor in this round',
  silent: 'has stopped spreading the rumor',
  down: 'is down',
  away: 'has left',
  missed: 'has not received the rumor, and no node is spreading it',
}

/** Describes a node in a tooltip or to screen readers. */
export function describeNode({ flags, observer, rumor }: PropagationFrame, node: number): string {
  const mark = flags[node] as number
  const status = nodeStatuses[mark & STATUS_MASK] ?? 'ignorant'
  const parts = [rumor === 0 && status === 'knows' ? 'is up' : statusText[status]]
  if ((mark & SLOW_FLAG) !== 0) parts.push('is slow or distant')
  if ((mark & SUSPECTED_FLAG) !== 0) parts.push(`is suspected by n${observer}`)
  if ((mark & DECLARED_DEAD_FLAG) !== 0) parts.push(`is marked dead by n${observer}`)
  return `n${node} ${parts.join(', ')}`
}

/** Pressing a node crashes or restarts it. */
export function pressNode({ flags }: PropagationFrame, node: number): PressRequest {
  const status = nodeStatuses[flags[node]! & STATUS_MASK]
  const action =
    status === 'down' || status === 'away' ? { act: 'restart', label: 'Restart' } : { act: 'crash', label: 'Crash' }
  return { ...action, object: `n${node}`, args: { node } }
}
