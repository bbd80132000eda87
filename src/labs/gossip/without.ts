import { defineWithout } from '../../contract/without.ts'
import { type GossipWorld, NEVER } from './model/world.ts'
import type { GossipParams, params } from './params/index.ts'
import { probes } from './probes.ts'

/**
 * Counts the running nodes that each rumor did not reach. A rumor counts when the next one begins, which happens at the
 * same time in both runs. If none will, it counts once nobody spreads it.
 */
function countMisses(world: GossipWorld, { rumorEvery, rumorRate }: GossipParams): number {
  const { complete, inFlight, missedNodes, number, replicas, rumor } = world
  const hasStopped = number > 0 && complete === NEVER && rumor.infective === 0 && inFlight === 0
  const isLast = rumorRate === 0 && rumorEvery === 0
  return missedNodes + (hasStopped && isLast ? replicas.up - rumor.informed : 0)
}

/** The same rumors when their source sends each to every node once. Without rumors, the same cluster with no failure detector. */
export const without = defineWithout<typeof params, GossipWorld>({
  name: ({ rumors }) => (rumors ? 'gossip' : 'failure detection'),
  set: ({ rumors }) => (rumors ? { forwards: false, antiEntropy: 0 } : { watch: 'off' }),
  hint: ({ loss, rumors }) => (!rumors ? 'Crash a node.' : loss === 0 ? 'Raise the message loss.' : ''),
  gains: {
    missed: { text: '{n} rumor {delivery was|deliveries were} missed', read: countMisses, margin: 2, isNoisy: true },
    undetected: {
      text: '{n} stopped {node is|nodes are} undetected',
      read: ({ detector, replicas, stats }, { rumors }) =>
        rumors ? 0 : detector === 'off' ? replicas.nodes.used - replicas.up : stats.undetected.length,
    },
  },
  prices: {
    falseDeaths: {
      text: '{n} running {node was|nodes were} declared dead',
      read: ({ stats }, { rumors }) => (rumors ? 0 : stats.falseDeaths),
    },
    messages: {
      text: 'the nodes sent {n} {message|messages}',
      read: (world, values, now) =>
        probes[values.rumors ? 'rumorTraffic' : 'memberTraffic'].read(world, values, now) * values.nodes,
      isNoisy: true,
    },
  },
})
