import type { FurtherRuns } from '../../../course/model/further-run.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    noisy: [
      {
        title: 'If user 1 floods without pause, the others lose at most 1%',
        fixed: { pattern: 'steady', patternRate: 150 },
        acts: [],
        until: 20_000,
        goals: [{ probe: 'othersRefused', atMost: 0.01 }],
        miss:
          'Short floods are contained, but in a long one, user 1 takes so much of the global limit that other users are' +
          ' rejected.',
      },
    ],
  },
}
