import type { FurtherRun, FurtherRuns } from '../../../course/model/further-run.ts'

const sharedOutage: FurtherRun = {
  title: 'Promote a good release while both versions fail 60% of requests',
  acts: [{ at: 10_000, do: 'release', set: { oldErrors: 0.6, newErrors: 0.6 } }],
  until: 300_000,
  goals: [{ probe: 'right', atLeast: 1 }],
  miss:
    'A dependency made both versions fail equally often, and the good release was not promoted. Judge the ' +
    'difference between the versions.',
}

export const furtherRuns: FurtherRuns = {
  designs: {
    compare: [sharedOutage],
    widen: [sharedOutage],
  },
}
