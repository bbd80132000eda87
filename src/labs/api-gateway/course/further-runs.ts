import type { FurtherRuns } from '../../../course/model/further-run.ts'

export const furtherRuns: FurtherRuns = {
  challenges: {
    three: [
      {
        title: 'At most 1.35 attempts per request if 35% of connections fail',
        fixed: { flaky: 0.35 },
        acts: [],
        until: 10_000,
        goals: [{ probe: 'cost', atMost: 1.35 }],
        miss: 'Retries hide three faulty backends, but they multiply the load when all backends are faulty.',
      },
    ],
  },
}
