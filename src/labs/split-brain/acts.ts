import { nodeLetter } from '../../base/units.ts'
import { act, durationParam, numberParam } from '../../contract/declare.ts'
import type { Act } from '../../contract/lab.ts'
import { interceptionActs } from '../../kits/interception.ts'
import { letterArgument, replicaActs, smallClusterActs } from '../../kits/replicas/acts.ts'
import type { ClusterEvent } from './model/world.ts'
import { MAX_NODES, PARTITION_SIDE_COUNT, type params, SLIDER_NODES } from './params.ts'

const lastNode = { max: MAX_NODES - 1, reason: 'nodes are named A to Z' }

const nodeArgument = (help: string, open?: string) => ({
  node: { ...letterArgument('nodes', 'Node', help, open), max: SLIDER_NODES - 1, limits: lastNode },
})

/** The nodes to isolate, as a bitmask in which A is bit 0. */
const isolatedNodes = {
  ...numberParam(
    0,
    '',
    'Isolated nodes',
    'The nodes on one side of the partition. By default, this is the leader’s side, with at most half of the nodes.',
    {
      min: 0,
      max: (1 << SLIDER_NODES) - 1,
      limits: { max: (1 << MAX_NODES) - 1, reason: 'each node is one bit' },
      within: ({ nodes }) => ({ max: (1 << Number(nodes)) - 1 }),
    },
  ),
  as: 'bits' as const,
  nameOf(bits: number): string {
    const letters = Array.from({ length: MAX_NODES }, (_, node) => nodeLetter(node))
    return letters.filter((_, node) => (bits >> node) & 1).join(' ') || 'up to half, including the leader'
  },
}

/** Actions that the user can trigger during a run. */
export const acts: Readonly<Record<string, Act<typeof params, ClusterEvent>>> = {
  part: act('faults', 'Partition the network', 'Splits the network in two, with the leader on the smaller side.', {
    icon: 'split',
    key: 'p',
    flag: 'partition',
    done: 'split the network',
    happened: 'the network split',
    meaning: 'Nodes reach only their own side, and only a leader may accept writes.',
    object: 'partition',
    endedBy: 'heal',
    args: { sides: isolatedNodes },
    event: ({ sides = 0 }) => ({ type: 'partition', sides, oneWay: false }),
  }),
  heal: {
    ...replicaActs.heal,
    done: 'healed the network',
    happened: 'the network healed',
    meaning: 'Messages can pass between the two sides again.',
    object: 'followers',
  },
  crash: {
    ...replicaActs.crash,
    label: 'Crash leader',
    help: 'Crashes the newest leader. Its log, term and vote are persisted.',
    args: nodeArgument('Which node crashes.', 'the leader'),
    done: 'crashed a node',
    happened: 'a node crashed',
    meaning: 'The crash is aimed at the newest leader, which takes the writes.',
    object: 'followers',
    aimedAt: {
      node: (node) => ({
        done: `crashed node ${nodeLetter(node)}`,
        happened: `node ${nodeLetter(node)} crashed`,
        object: `node-${nodeLetter(node)}`,
        meaning: 'It can neither vote nor store writes.',
      }),
    },
  },
  restart: {
    ...replicaActs.restart,
    args: nodeArgument('Which node restarts.', 'the last to crash'),
    done: 'restarted the node',
    happened: 'the node restarted',
    meaning: 'It still has its saved data, and returns as a follower.',
    object: 'followers',
    aimedAt: {
      node: (node) => ({
        done: `restarted node ${nodeLetter(node)}`,
        happened: `node ${nodeLetter(node)} restarted`,
        object: `node-${nodeLetter(node)}`,
      }),
    },
  },
  ...smallClusterActs(SLIDER_NODES, PARTITION_SIDE_COUNT, lastNode),
  slow: { ...replicaActs.slow, args: nodeArgument('Which node becomes slow.') },
  recover: { ...replicaActs.recover, args: nodeArgument('Which node recovers.', 'all') },
  stall: act(
    'faults',
    'Stall a disk',
    'An fsync on the leader blocks for 3 s. The node sends no heartbeats and handles no messages until it returns.',
    {
      icon: 'hourglass',
      key: 'd',
      flag: 'disk stall',
      args: {
        ...nodeArgument('The node whose disk stalls.', 'the leader'),
        duration: durationParam(3000, 'Stall duration', 'How long the fsync blocks.', { min: 10, max: 600_000 }),
      },
      event: ({ duration = 0, node = -1 }) => ({ type: 'stall', node, duration }),
    },
  ),
  ...interceptionActs,
  sendOne: act('load', 'Send one', 'A client sends one write to a random node.', {
    icon: 'step-forward',
    key: '2',
    flag: 'one write',
    event: () => ({ type: 'sendOne' }),
  }),
}
