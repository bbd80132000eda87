import type { Warning } from '../../contract/lab.ts'
import { hasWriteOverlap } from '../../engines/raft/quorums.ts'
import type { params } from './params.ts'

/** Warnings about unsafe combinations of settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'copiesNeeded',
    when: (values) => !hasWriteOverlap(values),
    text: 'The election and write quorums add up to at most {nodes}, so a new leader may be missing committed writes.',
    acts: [
      { at: 1000, do: 'part' },
      { at: 8000, do: 'heal' },
    ],
    failure: { part: 'decision.loses' },
    until: 10_000,
    message: 'A committed write is overwritten.',
    example: { copiesNeeded: 2 },
    fix: { votesNeeded: 3, copiesNeeded: 3 },
  },
  {
    param: 'votesNeeded',
    when: ({ nodes, votesNeeded }) => votesNeeded >= nodes,
    text: 'An election needs every node’s vote, so a crashed leader cannot be replaced.',
    acts: [{ at: 1000, do: 'crash' }],
    failure: { probe: 'leaderless', atLeast: 10_000 },
    until: 12_000,
    message: 'With one node down, the cluster has had no leader for 10 s.',
    example: { votesNeeded: 5 },
    fix: { votesNeeded: 3 },
  },
  {
    param: 'heartbeat',
    when: ({ electionTimeout, heartbeat }) => heartbeat >= electionTimeout,
    text:
      'The {electionTimeout} election timeout can expire between heartbeats, ' +
      'so an idle cluster may replace a healthy leader.',
    acts: [{ at: 0, set: { writeRate: 0, readRate: 0 } }],
    failure: { probe: 'needless', atLeast: 1 },
    until: 30_000,
    message: 'A healthy leader is replaced.',
    example: { heartbeat: 2000 },
    fix: { heartbeat: 100 },
  },
]
