import { defineWithout } from '../../contract/without.ts'
import { type GossipWorld, NEVER } from './model/world.ts'
import type { GossipParams, params } from './params/index.ts'
import { probes } from './probes.ts'

const hasNextRumor = ({ rumorEvery, rumorRate }: GossipParams): boolean => rumorRate > 0 || rumorEvery > 0

/** Counts the running nodes that each rumor did not reach, including the current one once nobody spreads it. */
function countMisses(world: GossipWorld): number {
  const { complete, inFlight, missedNodes, number, replicas, rumor } = world
  const hasStopped = number > 0 && complete === NEVER && rumor.infective === 0 && inFlight === 0
  return missedNodes + (hasStopped ? replicas.up - rumor.informed : 0)
}

/** The same rumors when their source sends each to every node once. Without rumors, the same cluster with no failure detector. */
export const without = defineWithout<typeof params, GossipWorld>({
  name: ({ rumors }) => (rumors ? 'gossip' : 'failure detection'),
  set: ({ rumors }) => (rumors ? { forwards: false, antiEntropy: 0 } : { watch: 'off' }),
  hint: ({ loss, rumors }) => (!rumors ? 'Crash a node.' : loss === 0 ? 'Raise the message loss.' : ''),
  gains: {
    // A rumor counts when the next one begins, which happens at the same time in both runs.
    missedEarlier: {
      label: 'Nodes missed',
      text: 'the rumors before this one missed {n} {node|nodes} in total',
      read: (world, values) => (hasNextRumor(values) ? world.missedNodes : NaN),
      margin: 2,
      isNoisy: true,
    },
    missed: {
      label: 'Nodes missed',
      text: 'finished rumors missed {n} {node|nodes} in total',
      read: (world, values) => (hasNextRumor(values) ? NaN : countMisses(world)),
      margin: 2,
      isNoisy: true,
    },
    undetected: {
      label: 'Undetected failures',
      text: '{n} stopped {node is|nodes are} undetected',
      read: ({ detector, replicas, stats }, { rumors }) =>
        rumors ? 0 : detector === 'off' ? replicas.nodes.used - replicas.up : stats.undetected.length,
    },
  },
  prices: {
    falseDeaths: {
      label: 'False positives',
      text: 'a running node was declared dead {n} {time|times}',
      read: ({ stats }, { rumors }) => (rumors ? 0 : stats.falseDeaths),
    },
    messages: {
      label: 'Messages sent',
      text: 'the nodes sent {n} {message|messages}',
      read: (world, values, now) =>
        probes[values.rumors ? 'rumorTraffic' : 'memberTraffic'].read(world, values, now) * values.nodes,
      isNoisy: true,
    },
  },
})
