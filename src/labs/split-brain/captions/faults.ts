import { formatCount, type Millis, nodeLetter } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Cause } from '../../../contract/explanation.ts'
import type { RunState } from '../../../contract/run-state.ts'
import type { RaftNode } from '../../../engines/raft/node.ts'
import { canConnect } from '../../../kits/network.ts'
import type { ClusterWorld } from '../model/world.ts'
import type { params } from '../params.ts'

export type ClusterRunState = RunState<typeof params, ClusterWorld>

/** Counts the live nodes that a node can connect to, including itself, whose term is at most `maxTerm`. */
export const countReachable = ({ nodes, replicas }: ClusterWorld, from: RaftNode, maxTerm = Infinity): number =>
  from.role === 'down'
    ? 0
    : nodes.filter(
        ({ id, role, term }) => role !== 'down' && term <= maxTerm && canConnect(replicas.network, from.id, id),
      ).length

type Causes = readonly Cause<typeof params>[]

const nameNodes = ({ nodes }: ClusterWorld, accepts: (node: RaftNode) => boolean): string =>
  formatList(nodes.filter(accepts).map(({ id }) => nodeLetter(id)))

/** Offers the disk stalls that last, or ended less than `within` ago, as causes. */
export function listStalls({ now, world }: ClusterRunState, within: Millis = 0): Causes {
  return [true, false].flatMap((isSaturated): Causes => {
    const names = nameNodes(world, ({ id }) => {
      const stall = world.stalls[id]
      return stall?.isSaturated === isSaturated && stall.until > Math.max(0, now - within)
    })
    if (!names) return []
    const text = `Pending writes took a disk too long to store, which blocked ${names}.`
    return isSaturated
      ? [{ blames: [{ setting: 'diskRate', harmless: 0 }], text }]
      : [{ blames: [{ act: 'stall' }], text: `A disk stall kept ${names} from handling messages.` }]
  })
}

/** Offers each recorded fault as a cause. A stall counts until the requests that it held up have timed out. */
export function listFaults(run: ClusterRunState): Causes {
  const { world } = run
  const { links, lost, side, slowness } = world.replicas.network
  const apart = nameNodes(world, ({ id }) => side[id] !== side[0])
  const down = nameNodes(world, ({ role }) => role === 'down')
  const slow = nameNodes(world, ({ id }) => slowness[id]! > 0)
  const faults: readonly (Cause<typeof params> | '' | false)[] = [
    apart && {
      blames: [{ act: 'part' }, { act: 'move' }],
      text: `A partition separated ${nameNodes(world, ({ id }) => side[id] === side[0])} from ${apart}.`,
    },
    down && { blames: [{ act: 'crash' }], text: `The cluster lost ${down} to a crash.` },
    ...listStalls(run, run.params.patience),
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
  if (then.replicas.partitioned && !replicas.partitioned) return 'The network has healed.'
  const restarted = then.nodes.find(({ id, role }) => role === 'down' && nodes[id]!.role !== 'down')
  return restarted && `${nodeLetter(restarted.id)} has restarted.`
}
