import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import { raftProfiles } from '../../engines/raft/profiles.ts'
import type { params } from './params.ts'

/** Plans a temporary partition of the nodes with these letters. By default it isolates the leader and its neighbour. */
export const partitionBetween = (from: number, until: number, nodes = ''): readonly PlannedAct[] => [
  { at: from, do: 'part', with: { sides: [...nodes].reduce((sum, node) => sum + (1 << 'ABCDE'.indexOf(node)), 0) } },
  { at: until, do: 'heal' },
]
/** Repeats a group of actions every `period`, starting at 2 s. */
export const repeatActs = (times: number, period: number, acts: (at: number, turn: number) => readonly PlannedAct[]) =>
  Array.from({ length: times }, (_, turn) => acts(2000 + turn * period, turn)).flat()
const fromProfile = (profile: keyof typeof raftProfiles) => ({ profile, ...raftProfiles[profile].impliedParams })

/** The lab's scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'document',
    title: 'Three against two',
    watch: 'Watch which side can commit during the partition.',
    description:
      'A and B are partitioned from 3 s to 15 s. The other three elect a leader, A steps down, and no ' +
      'committed write is lost.',
    acts: partitionBetween(3000, 15_000),
    seed: 5,
    from: 1000,
    fault: ['part', 'heal'],
    pauseAt: { at: 12_000 },
    summary: [
      'Only the majority side can commit writes.',
      'The minority side has committed **{smallSide} writes** during the partition. With write quorum 1, it would' +
        ' have committed {against.smallSide} that the new leader never received.',
    ],
    baseline: { title: 'with write quorum 1', set: { copiesNeeded: 1 } },
    shows: { by: 16_000, parts: { 'leaders.rival': 1, 'roles.stepsDown': 1, 'decision.drops': 5 } },
  },
  {
    key: 'foil',
    title: 'No quorum at all',
    watch: 'Watch both sides commit writes.',
    description:
      'The election and write quorums are both 1. When the partition heals, every write committed by the ' +
      'minority is lost.',
    params: fromProfile('elasticsearch'),
    acts: partitionBetween(3000, 15_000),
    seed: 5,
    pauseAt: { part: 'decision.loses', times: 1 },
    summary: [
      'Both sides committed writes, but only one log survived.',
      'Healing the partition overwrote **{lost} committed writes**.',
    ],
    shows: { by: 16_000, parts: { 'decision.loses': 80, 'decision.contradicts': 50 } },
  },
  {
    key: 'sentinel',
    title: 'Asynchronous replication',
    watch: 'Watch a correct election lose committed writes.',
    description:
      'Redis Sentinel with a timeout of 1 s. In the second partition, fencing at the storage limits the loss.',
    params: { ...fromProfile('sentinel'), electionTimeout: 1000, heartbeat: 100, maxElectionJitter: 0 },
    acts: [
      ...partitionBetween(3000, 15_000),
      { at: 17_000, set: { fencing: true } },
      ...partitionBetween(20_000, 32_000),
    ],
    seed: 5,
    shows: { by: 33_000, parts: { 'decision.loses': 90, 'decision.fences': 60 } },
  },
  {
    key: 'deaf',
    title: 'Stale leader',
    watch: 'Watch the old leader serve stale reads.',
    description:
      'Without check-quorum, A remains leader until the network heals. Its writes time out and its reads are stale.',
    params: { ...fromProfile('paper'), reads: 'leader' },
    acts: partitionBetween(3000, 15_000),
    seed: 5,
    shows: { by: 16_000, parts: { 'request.stale': 69, 'request.unanswered': 80, 'roles.outdated': 1 } },
  },
  {
    key: 'return',
    title: 'Disruptive rejoin',
    watch: 'Watch E’s term while it is isolated.',
    description:
      'E rejoins with a higher term and forces a healthy leader to step down. The second time, pre-vote prevents this.',
    params: { preVote: false, checkQuorum: false },
    acts: [
      ...partitionBetween(2000, 10_000, 'E'),
      { at: 15_000, set: { preVote: true } },
      ...partitionBetween(17_000, 25_000, 'E'),
    ],
    seed: 5,
    shows: { by: 26_000, parts: { 'roles.outdated': 1, 'roles.timesOut': 4, 'roles.asks': 1 } },
  },
  {
    key: 'lease',
    title: 'A lease that lasts too long',
    watch: 'Watch the reads while there are two leaders.',
    description:
      'Even with accurate clocks, reads can be stale. A may take two election timeouts to step down, but the ' +
      'others can elect a leader after one.',
    params: { reads: 'leading', readRate: 200 },
    acts: partitionBetween(3100, 15_000),
    seed: 5,
    shows: { by: 6000, parts: { 'request.stale': 5 } },
  },
  {
    key: 'halves',
    title: 'Two against two',
    watch: 'Watch what the fifth node changes.',
    description:
      'Four live nodes split evenly, so neither side can commit. At 9 s the fifth node starts on one side. At ' +
      '15 s it is isolated too.',
    acts: [
      { at: 0, do: 'crash', with: { node: 4 } },
      { at: 3000, do: 'part' },
      { at: 9000, do: 'restart' },
      { at: 15_000, do: 'move', with: { node: 4, side: 2 } },
    ],
    seed: 5,
    shows: { by: 18_000, parts: { 'leaders.vacant': 2, 'leaders.elected': 1 } },
  },
  {
    key: 'bridge',
    title: 'Partial partition',
    watch: 'Watch the other nodes ignore E’s vote requests.',
    description:
      'Only the link between A and E is cut. With check-quorum the others ignore E, so A remains leader and ' +
      'requests to E fail.',
    params: { preVote: false },
    acts: [{ at: 2000, do: 'link', with: { from: 0, to: 4 } }],
    seed: 5,
    shows: { by: 30_000, parts: { 'roles.timesOut': 17 } },
  },
  {
    key: 'disk-stall',
    title: 'A slow disk',
    watch: 'Watch the followers while the leader’s disk is stalled.',
    description:
      'An fsync blocks the leader for 2.9 s, and the others replace it. With an election timeout of 5 s, the ' +
      'same stall at 14 s causes no election.',
    params: { nodes: 3, votesNeeded: 2, copiesNeeded: 2 },
    acts: [
      { at: 3000, do: 'stall', with: { duration: 2900 } },
      { at: 10_000, set: { electionTimeout: 5000 } },
      { at: 14_000, do: 'stall', with: { duration: 2900 } },
    ],
    seed: 5,
    fault: ['stall'],
    shows: { by: 20_000, parts: { 'roles.wins': 1, 'leaders.rival': 1 } },
  },
  {
    key: PLAY,
    title: 'Playground',
    description: 'Five nodes with majority quorums commit a few writes per second. The leader’s disk can sustain 15.',
    params: { writeRate: 3, readRate: 0, latency: 50, heartbeat: 200, diskRate: 15, checkQuorum: false },
    seed: 5,
    fault: ['part', 'heal'],
    shows: { by: 20_000, parts: { 'decision.decides': 40 } },
  },
])
