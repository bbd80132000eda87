import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Settings that cannot work together. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'deadline',
    when: ({ deadline, startUp, strategy }) => strategy === 'rolling' && deadline < startUp,
    text: 'A pod takes {startUp} to start, longer than this deadline. A healthy rollout is reported as stalled.',
    acts: [{ at: 10_000, do: 'release' }],
    failure: { part: 'machine.stalls' },
    until: 300_000,
    message: 'The rollout missed its deadline while healthy pods were starting.',
    example: { strategy: 'rolling', startUp: 120_000, deadline: 60_000 },
    fix: { deadline: 600_000 },
  },
  {
    param: 'grace',
    when: ({ endpointLag, grace, preStop }) => grace < Math.min(preStop, endpointLag),
    text: 'The grace period includes the preStop hook of {preStop}, so pods stop while they still receive traffic.',
    acts: [{ at: 10_000, do: 'release' }],
    failure: { probe: 'badGateway', atLeast: 1 },
    until: 600_000,
    message: 'The grace period ended the preStop hook, and requests reached a stopped pod.',
    example: { strategy: 'rolling', endpointLag: 40_000, preStop: 45_000 },
    fix: { grace: 60_000 },
  },
]
