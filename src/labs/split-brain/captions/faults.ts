import { formatCount, type Millis, nodeLetter } from '../../../base/units.ts'
import type { Cause } from '../../../contract/account.ts'
import type { RunState } from '../../../contract/run-state.ts'
import type { RaftNode } from '../../../engines/raft/node.ts'
import { canConnect } from '../../../kits/network.ts'
import type { ClusterWorld } from '../model/world.ts'
import type { params } from '../params.ts'

type ClusterRunState = RunState<typeof params, ClusterWorld>

/** Counts the live nodes that a node can connect to, including itself. */
export const countReachable = ({ nodes, replicas }: ClusterWorld, from: RaftNode): number =>
  from.role === 'down'
    ? 0
    : nodes.filter(({ id, role }) => role !== 'down' && canConnect(replicas.network, from.id, id)).length

/**
 * Offers each fault that the model has recorded as a cause. A disk stall counts until `within` after its end, because
 * the requests that it held up time out later.
 */
export function listFaults({ now, world }: ClusterRunState, within: Millis = 0): readonly Cause<typeof params>[] {
  const { links, lost, side, slowness } = world.replicas.network
  const name = (accepts: (node: RaftNode) => boolean): string =>
    world.nodes
      .filter(accepts)
      .map(({ id }) => nodeLetter(id))
      .join(', ')
      .replace(/, (?=.$)/, ' and ')
  const nameStalled = (isSaturated: boolean): string =>
    name(
      ({ id }) => world.stalls[id]!.until > Math.max(0, now - within) && world.stalls[id]!.isSaturated === isSaturated,
    )
  const apart = name(({ id }) => side[id] !== side[0])
  const down = name(({ role }) => role === 'down')
  const slow = name(({ id }) => slowness[id]! > 0)
  const [stalled, saturated] = [nameStalled(false), nameStalled(true)]
  const faults: readonly (Cause<typeof params> | '' | false)[] = [
    apart && {
      blames: [{ act: 'part' }, { act: 'move' }],
      text: `A partition separated ${name(({ id }) => side[id] === side[0])} from ${apart}.`,
    },
    down && { blames: [{ act: 'crash' }], text: `${down} crashed.` },
    stalled && { blames: [{ act: 'stall' }], text: `A disk stall kept ${stalled} from handling messages.` },
    saturated && {
      blames: [{ setting: 'diskRate', harmless: 0 }],
      text: `Writes arrived faster than a disk could store them, which stalled ${saturated}.`,
    },
    links.length > 0 && { blames: [{ act: 'link' }], text: 'A cut link blocked messages between nodes.' },
    slow && { blames: [{ act: 'slow' }], text: `${slow} handled messages late.` },
    lost > 0 && {
      blames: [{ setting: 'loss', harmless: 0 }],
      text: `The network lost ${formatCount(lost, 'messages')}.`,
    },
  ]
  return faults.filter((fault) => typeof fault === 'object')
}

/** Says which fault has ended since an event. */
export function describeRecovery(then: ClusterWorld, { nodes, replicas }: ClusterWorld): string | undefined {
  if (then.replicas.partitioned && !replicas.partitioned) return 'The network has since healed.'
  const restarted = then.nodes.find(({ id, role }) => role === 'down' && nodes[id]!.role !== 'down')
  return restarted && `${nodeLetter(restarted.id)} has since restarted.`
}
