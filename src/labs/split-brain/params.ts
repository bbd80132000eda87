import {
  choice,
  durationParam,
  group,
  notAbove,
  numberParam,
  ratioParam,
  toggle,
  when,
} from '../../contract/declare.ts'
import { networkParams } from '../../contract/network-params.ts'
import { defineParams, type Values } from '../../contract/param.ts'
import { raftProfiles } from '../../engines/raft/profiles.ts'
import { resizeQuorums } from '../../engines/raft/quorums.ts'

/** The largest cluster on the slider, and the largest that can be simulated. */
export const SLIDER_NODES = 7
export const MAX_NODES = 26
export const PARTITION_SIDE_COUNT = 3

const clusterLimits = { max: MAX_NODES, reason: 'nodes are named A to Z' }
const rate = { min: 0, max: 200, scale: 'log' } as const
const size = { min: 3, max: SLIDER_NODES, limits: clusterLimits, restarts: true, impliedParams: resizeQuorums }
const quorum = { min: 1, max: SLIDER_NODES, limits: clusterLimits, within: notAbove('nodes') }
const timeout = { min: 100, max: 60_000, step: 10 }
const travel = networkParams(20, 0)
const sides = {
  all: ['All', 'Every node.'],
  majority: ['Majority', 'The side that has more than half of the nodes.'],
  minority: ['Minority', 'The sides that have at most half of the nodes during a partition.'],
} as const

/** The lab's parameters. Defaults match a five-node etcd cluster whose clients require a leader. */
export const params = defineParams({
  ...group('load', {
    writeRate: numberParam(20, '/s', 'Write rate', 'Writes per second. Each arrives at a random node.', {
      ...rate,
      limits: { max: 10_000, reason: 'the leader holds at most 512 uncommitted writes' },
    }),
    readRate: numberParam(20, '/s', 'Read rate', 'Reads per second. Each arrives at a random node.', rate),
    patience: durationParam(2000, 'Request timeout', 'How long a client waits for a response.', {
      ...timeout,
      max: 10_000,
    }),
  }),
  ...group('mechanism', {
    profile: {
      kind: 'choice',
      label: 'System profile',
      help: 'Applies the quorums, timeouts and read mode of a real system.',
      options: raftProfiles,
      shorthand: true,
      adaptImpliedParams: (impliedParams, { nodes }) => resizeQuorums(Number(nodes), { ...impliedParams, nodes: 5 }),
      default: 'etcd',
      as: 'menu',
    },
    nodes: numberParam(
      5,
      'nodes',
      'Nodes',
      'The cluster size. Majority quorums adjust automatically when it changes.',
      size,
    ),
    votesNeeded: numberParam(
      3,
      '',
      'Election quorum',
      'The votes needed to become leader, including the candidate’s own (minimum_master_nodes in Elasticsearch 6).',
      quorum,
    ),
    copiesNeeded: numberParam(
      3,
      '',
      'Write quorum',
      'The number of nodes that must store a write before it is committed, including the leader.',
      quorum,
    ),
    electionTimeout: durationParam(
      1000,
      'Election timeout',
      'A follower starts an election after 1 to 2 times this long without a leader (election-timeout in etcd).',
      timeout,
    ),
    reads: choice(
      'confirmed',
      'Read mode',
      'Which node serves a read, and how it checks that its data is current.',
      {
        any: ['Any node', 'The receiving node responds from its local state.'],
        leader: ['Leader, unchecked', 'Any node that considers itself leader responds immediately.'],
        confirmed: ['Linearizable (ReadIndex)', 'The leader waits until a majority has acknowledged a new heartbeat.'],
        lease: [
          'Lease from heartbeat',
          'The leader serves reads during a lease that starts when it sends a heartbeat acknowledged by a majority.',
        ],
        leading: [
          'Lease until step-down',
          'The leader serves reads until check-quorum fails (ReadOnlyLeaseBased in etcd/raft).',
        ],
      },
      { as: 'menu' },
    ),
    leaseShare: ratioParam(
      0.9,
      'Lease duration',
      'The read lease as a percentage of the election timeout, measured on the leader’s clock.',
      {
        min: 0.1,
        shownWhen: when('reads', 'lease'),
      },
    ),
  }),
  ...group(
    'mechanism',
    {
      heartbeat: durationParam(
        100,
        'Heartbeat interval',
        'The time between leader heartbeats (heartbeat-interval in etcd).',
        { min: 10, max: 5000, step: 10 },
      ),
      randomTimeouts: toggle(
        true,
        'Randomized timeouts',
        'Randomizes election timeouts to avoid split votes. When off, all followers use the same timeout.',
      ),
      maxElectionJitter: durationParam(
        0,
        'Maximum election jitter',
        'Limits the random delay that is added to the election timeout. Redis Sentinel adds up to 1 s. With 0, the ' +
          'delay is up to one timeout.',
        {
          min: 0,
          max: 10_000,
          step: 10,
          valueNames: { 0: 'One timeout' },
          shownWhen: ({ randomTimeouts }) => randomTimeouts === true,
        },
      ),
      preVote: toggle(
        true,
        'Pre-vote',
        'A node checks that it could win an election before it starts one and increments its term (pre-vote in etcd).',
      ),
      checkQuorum: toggle(
        true,
        'Check quorum',
        'A leader steps down if no majority responds within an election timeout (CheckQuorum in etcd/raft).',
      ),
      periodicChecks: toggle(
        false,
        'Periodic leader checks',
        'Followers check for leader contact every 1 to 2 election timeouts, and do not vote until a check fails, ' +
          'as in hashicorp/raft. Failover then takes 1 to 3 timeouts.',
      ),
      fencing: toggle(false, 'Fencing', 'The storage rejects writes from a term lower than the highest it has seen.'),
      minority: choice('refuse', 'Leaderless behaviour', 'What a node does with requests while it has no leader.', {
        refuse: ['Reject', 'The node rejects all requests.'],
        stale: ['Stale reads', 'The node serves reads from its local state, which may be stale.'],
        queue: ['Queue', 'The node queues up to 100 writes for the next leader. Their log indexes may change.'],
        wait: [
          'Wait for a leader',
          'Requests wait until the node has a leader or the client times out, as in etcd by default.',
        ],
      }),
      watched: choice('all', 'Partition side shown', 'The side of the partition shown in the Request diagram.', sides, {
        replays: true,
      }),
    },
    { advanced: true },
  ),
  ...travel,
  latencyDistribution: { ...travel.latencyDistribution, default: 'lognormal' },
  latencyVariation: { ...travel.latencyVariation, default: 0.3 },
  ...group('faults', {
    diskRate: numberParam(
      0,
      '/s',
      'Disk throughput',
      'Writes per second that the leader’s disk sustains. Once it is 2.5 s behind, it stalls until it has caught up.',
      { ...rate, valueNames: { 0: 'Unlimited' }, isZeroUnlimited: true, advanced: true },
    ),
    clockDrift: ratioParam(0, 'Clock drift', 'The maximum percentage by which each clock runs fast or slow.', {
      max: 0.5,
      advanced: true,
    }),
  }),
})

/** The values of this lab's parameters. */
export type ClusterParams = Values<typeof params>
