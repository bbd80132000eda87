import { defineChallenges } from '../../../contract/declare.ts'
import { defaults } from '../../../contract/param.ts'
import { type ClusterParams, params } from '../params.ts'
import { partitionBetween, repeatActs } from '../presets.ts'

const pairs = ['AB', 'CD', 'AE', 'BC', 'DE']
/** Locks the default load and network settings, so that a challenge cannot be solved by easing them. */
const fixedEnvironment: Partial<ClusterParams> = defaults(
  Object.fromEntries(Object.entries(params).filter(([name, { group }]) => group !== 'mechanism' || name === 'nodes')),
)
const { nodes: _, ...fixedWithoutSize } = fixedEnvironment

/** Tuning challenges. Each is evaluated over several random seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'copies',
    title: 'Stay safe with a write quorum of 2',
    text:
      'This cluster has grown to seven nodes, and still elects by majority, with a write quorum fixed at 2. There are ten ' +
      'partitions, and C crashes permanently. Commit at least 35% of writes and lose none.',
    background: 'The quorum that is safe depends on the number of **nodes**.',
    fixed: { ...fixedWithoutSize, copiesNeeded: 2, readRate: 0, electionTimeout: 1000, checkQuorum: true },
    acts: [
      ...repeatActs(10, 6500, (at, turn) => partitionBetween(at, at + 4000, pairs[turn % 5])),
      { at: 26_500, do: 'crash', with: { node: 2 } },
    ].sort((a, b) => a.at - b.at),
    until: 66_000,
    goals: [
      { probe: 'lost', atMost: 0 },
      { probe: 'confirmed', atLeast: 0.35 },
    ],
    controls: ['nodes', 'votesNeeded'],
    starter: { nodes: 7, votesNeeded: 4 },
    screen: { chart: 'decisions' },
    explain(missed) {
      if (missed === 'lost')
        return (
          'An election quorum of {votesNeeded} need not include either of the two nodes that stored a write, so a ' +
          'leader without that write was elected and overwrote it.'
        )
      return 'An election needs {votesNeeded} votes, so no leader can be elected while a node is down or partitioned.'
    },
    hint:
      'Every election must include at least one of the two nodes that stored a write, and must still be possible ' +
      'with one node down.',
    solution: { nodes: 7, votesNeeded: 6 },
    explanation:
      'The two quorums overlap only if their sum exceeds the cluster size, so seven nodes need six votes. With ' +
      'a write quorum of 2, more nodes tolerate no more failures.',
  },
  {
    key: 'reads',
    title: 'Reads without a round trip',
    text:
      'Node A’s clock runs at half speed, and the leader is partitioned eight times. Serve at least 60% of ' +
      'reads, with a p95 latency of at most 40 ms and no stale results.',
    background:
      'The **read mode** says how a leader knows that it still leads. It can ask a quorum for each read, or ' +
      'rely on a **read lease**: after a quorum acknowledges a heartbeat, it reads alone for the **lease ' +
      'duration**, timed on its own clock.',
    fixed: { ...fixedEnvironment, readRate: 100, electionTimeout: 1000 },
    acts: [
      { at: 0, do: 'clock', with: { rate: 0.5 } },
      ...repeatActs(8, 7100, (at) => partitionBetween(at, at + 3000)),
    ],
    until: 60_000,
    goals: [
      { probe: 'stale', atMost: 0 },
      { probe: 'readP95', atMost: 40 },
      { probe: 'answered', atLeast: 0.6 },
    ],
    controls: ['reads', 'leaseShare'],
    screen: { chart: 'reads' },
    explain(missed, { reads }) {
      if (missed === 'stale' && reads === 'lease')
        return (
          'On A’s slow clock, a lease lasts twice as long. ' +
          'A was still serving reads after the others had elected a new leader.'
        )
      if (missed === 'stale')
        return (
          'In this mode, a node serves reads without proof that it still leads, ' +
          'so a partitioned node returned outdated values.'
        )
      if (reads === 'lease')
        return 'The lease is so short that it often expires between heartbeats, so reads cannot rely on it.'
      return 'The leader confirms each read with a quorum, which costs a round trip.'
    },
    hint: 'Even on the slowest clock, the lease must expire before the other nodes can elect a leader.',
    solution: { reads: 'lease', leaseShare: 0.5 },
    explanation:
      'No other leader can be elected during the lease, so the leader reads locally. Half the election timeout ' +
      'is still safe on a clock that runs at half speed.',
    further: [
      {
        title: 'No stale read when the others elect a leader as early as they can',
        fixed: { latency: 1, heartbeat: 20, maxElectionJitter: 30, writeRate: 200, readRate: 200 },
        acts: [{ at: 0, do: 'clock', with: { rate: 0.5 } }, ...partitionBetween(1000, 3000)],
        until: 3000,
        goals: [{ probe: 'stale', atMost: 0 }],
        misses: [
          {
            text:
              'Elections usually come late, but this one came right after the election timeout. On A’s slow clock, a ' +
              'lease of {leaseShare} of that timeout had not expired, ' +
              'so A served reads after another leader had committed writes.',
          },
        ],
      },
    ],
  },
  {
    key: 'timeouts',
    title: 'Fast failover, stable leaders',
    text:
      'The network is slow and drops 15% of messages. Four leaders crash. Replace them quickly without ' +
      'triggering unnecessary elections.',
    background:
      'A follower starts an election when it has heard no heartbeat for one to two times the **election ' +
      'timeout**.',
    fixed: {
      ...fixedEnvironment,
      latency: 60,
      latencyVariation: 1,
      loss: 0.15,
      writeRate: 2,
      readRate: 0,
      votesNeeded: 3,
    },
    acts: repeatActs(4, 13_000, (at) => [
      { at, do: 'crash' },
      { at: at + 6000, do: 'restart' },
    ]),
    until: 56_000,
    goals: [
      { probe: 'leaderless', atMost: 6500 },
      { probe: 'needless', atMost: 0 },
      { probe: 'traffic', atMost: 110 },
    ],
    controls: ['electionTimeout', 'heartbeat'],
    screen: { chart: 'leaders', diagram: 'leaders' },
    explain(missed, { electionTimeout, heartbeat }, { needless = 0 }) {
      if (missed === 'traffic')
        return 'The leader sends a heartbeat to every follower each {heartbeat}, and each one gets a reply.'
      if (heartbeat >= electionTimeout)
        return (
          'The election timeout of {electionTimeout} is no longer than the heartbeat interval of {heartbeat}, so ' +
          'followers can start an election even if no message is lost.'
        )
      if (needless > 0)
        return (
          'With a heartbeat every {heartbeat}, late or lost messages outlast the election timeout of ' +
          '{electionTimeout}, so healthy leaders were replaced.'
        )
      if (electionTimeout < 300)
        return 'On this slow network, an election timeout of {electionTimeout} often expires before the votes arrive.'
      return (
        'After each crash, the followers wait at least {electionTimeout} before an election, ' +
        'and as long again if it fails.'
      )
    },
    hint: 'The election timeout must outlast a few lost heartbeats. More frequent heartbeats increase traffic.',
    solution: { electionTimeout: 400 },
    explanation:
      'The timeout spans several heartbeats, so a few lost ones start no election. Anything longer adds to each ' +
      'outage after a crash.',
    further: [
      {
        title: 'A partition of the leader loses no committed write',
        fixed: { writeRate: 20 },
        acts: partitionBetween(3000, 9000),
        until: 15_000,
        goals: [{ probe: 'lost', atMost: 0 }],
        misses: [
          {
            text: 'Leaders are replaced quickly, but a partitioned leader committed writes that its successor does not have.',
          },
        ],
      },
    ],
  },
])
