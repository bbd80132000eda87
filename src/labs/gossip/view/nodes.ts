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
import type { MarkName } from './Mark.tsx'

const statusText: Readonly<Partial<Record<NodeStatus, string>>> = {
  ignorant: 'has not received the rumor',
  knows: 'has the rumor',
  fresh: 'received the rumor in this round',
  silent: 'has stopped spreading the rumor',
  down: 'is down',
  away: 'has left',
  missed: 'has not received the rumor, and no node is spreading it',
}

const overlays = [
  ['condemned', DECLARED_DEAD_FLAG],
  ['suspect', SUSPECTED_FLAG],
  ['slow', SLOW_FLAG],
] as const

/** Returns a node's status, followed by what else is marked on it, the most serious first. */
export const listMarks = (flag: number): readonly [NodeStatus, ...MarkName[]] => [
  nodeStatuses[flag & STATUS_MASK]!,
  ...overlays.filter(([, bit]) => flag & bit).map(([name]) => name),
]

/** Describes a node in a tooltip or to screen readers. */
export function describeNode({ crashed, flags, observer, rumor }: PropagationFrame, node: number): string {
  const texts: Partial<Record<MarkName, string>> = {
    ...statusText,
    ...(rumor === 0 && { knows: 'is up' }),
    believesAlive: `believes that n${crashed} is alive`,
    believesSuspect: `suspects n${crashed}`,
    believesDead: `has marked n${crashed} dead`,
    slow: 'is slow or distant',
    suspect: `is suspected by n${observer}`,
    condemned: `is marked dead by n${observer}`,
  }
  const parts = listMarks(flags[node]!).map((name) => texts[name])
  return `n${node} ${parts.join(', ')}`
}

/** Pressing a node crashes or restarts it. */
export function pressNode({ flags }: PropagationFrame, node: number): PressRequest {
  const [status] = listMarks(flags[node]!)
  const action =
    status === 'down' || status === 'away' ? { act: 'restart', label: 'Restore' } : { act: 'crash', label: 'Crash' }
  return { ...action, object: `n${node}`, args: { node } }
}
