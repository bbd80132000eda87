import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Phi accrual now excludes outages from its heartbeat history.',
    affects: (run) => run.ever(({ watch }) => watch === 'phi'),
  },
  {
    semantics: 3,
    description: 'A dead member can no longer become suspect; only an alive message or heartbeat revives it.',
    affects: (run) => run.ever(({ watch }) => watch !== 'off'),
  },
  {
    semantics: 3,
    description: 'Anti-entropy now uses a reliable connection that needs both directions of a link.',
    affects: (run) => run.ever(({ antiEntropy }) => antiEntropy > 0),
  },
  dependentLimitCorrection(3),
  {
    semantics: 4,
    description: 'SWIM now piggybacks updates and rounds suspicion timeouts as memberlist does.',
    affects: (run) => run.ever(({ watch }) => watch === 'swim'),
  },
  {
    semantics: 5,
    description: 'A design now describes a member of a SWIM group and uses different events.',
    affects: (run) => run.hasDesign,
  },
  {
    semantics: 6,
    description: 'A node that left gracefully no longer counts as an undetected failure.',
    affects: (run) => run.performs('leave'),
  },
  {
    semantics: 7,
    description: 'Heartbeats and phi accrual now run in clusters of up to 128 nodes, instead of being off above 48.',
    affects: (run) => run.ever(({ nodes, watch }) => (watch === 'heartbeat' || watch === 'phi') && nodes > 48),
  },
  codeCorrection(8, ['suspicionMultiplier', 'suspicionStretch', 'probeInterval']),
  {
    semantics: 9,
    description: 'The predicted curve now ends where duplicated messages made it diverge.',
    affects: (run) => run.ever(({ duplication }) => duplication > 0),
  },
  readingCorrection(10),
  {
    semantics: 11,
    description: 'With a number of rumors per minute, a new rumor no longer erases one that is still spreading.',
    affects: (run) => run.ever(({ rumorRate }) => rumorRate > 0),
  },
  {
    semantics: 12,
    description: 'Changing the rate or interval of rumors no longer restarts the wait for the next one.',
    affects: (run) => run.changes('rumorRate', 'rumorEvery'),
  },
  proseCorrection(13),
]
