import { nodeLetter } from '../../../base/units.ts'
import type { RunState } from '../../../contract/run-state.ts'
import type { RaftNode } from '../../../engines/raft/node.ts'
import { canConnect } from '../../../kits/network.ts'
import { remainingStall } from '../model/stalls.ts'
import type { ClusterWorld } from '../model/world.ts'
import type { params } from '../params.ts'

/** The faults in force. The strings list the letters of nodes. */
export type Faults = Readonly<
  Record<'isolated' | 'others' | 'down' | 'stalled' | 'slow', string | undefined> &
    Record<'loss' | 'writeRate' | 'diskRate', number> & { hasCutLinks: boolean }
>

/** Counts the live nodes that a node can connect to, including itself. */
export const countReachable = ({ nodes, replicas }: ClusterWorld, from: RaftNode): number =>
  from.role === 'down'
    ? 0
    : nodes.filter(({ id, role }) => role !== 'down' && canConnect(replicas.network, from.id, id)).length

const listLetters = (nodes: readonly RaftNode[]): string | undefined =>
  nodes
    .map(({ id }) => nodeLetter(id))
    .join(', ')
    .replace(/, (?=.$)/, ' and ') || undefined

export function readFaults({ now, params: values, world }: RunState<typeof params, ClusterWorld>): Faults {
  const { nodes } = world
  const { links, side, slowness } = world.replicas.network
  const sizeOf = ({ id }: RaftNode): number => nodes.filter((other) => side[other.id] === side[id]).length
  const largest = side[nodes.reduce((best, node) => (sizeOf(node) > sizeOf(best) ? node : best)).id]
  return {
    isolated: listLetters(nodes.filter(({ id }) => side[id] !== largest)),
    others: listLetters(nodes.filter(({ id }) => side[id] === largest)),
    hasCutLinks: links.length > 0,
    down: listLetters(nodes.filter(({ role }) => role === 'down')),
    stalled: listLetters(nodes.filter(({ id }) => remainingStall(world, id, now) > 0).slice(0, 1)),
    slow: listLetters(nodes.filter(({ id }) => slowness[id]! > 0)),
    loss: values.loss,
    writeRate: values.writeRate,
    diskRate: values.diskRate,
  }
}
