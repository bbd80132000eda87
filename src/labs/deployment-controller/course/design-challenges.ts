import type { FurtherCheck } from '../../../contract/check.ts'
import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'

const sharedOutage: FurtherCheck = {
  title: 'Promote a good release while both versions fail 60% of requests',
  acts: [{ at: 10_000, do: 'release', set: { oldErrors: 0.6, newErrors: 0.6 } }],
  until: 300_000,
  goals: [{ probe: 'right', atLeast: 1 }],
  misses: [
    {
      text:
        'A dependency made both versions fail equally often, and the good release was not promoted. Judge the ' +
        'difference between the versions.',
    },
  ],
}

export const further: FurtherDesignChecks = {
  back: [
    {
      title: 'Promote a good release while both versions fail 0.2% of requests',
      acts: [{ at: 10_000, do: 'release', set: { oldErrors: 0.002, newErrors: 0.002 } }],
      until: 300_000,
      goals: [{ probe: 'right', atLeast: 1 }],
      misses: [
        {
          text: 'Even a good release fails a request now and then, and this one was not promoted. Tolerate a few errors.',
        },
      ],
    },
    {
      title: 'Roll back a release that fails 12% of requests',
      acts: [{ at: 10_000, do: 'release', set: { oldErrors: 0, newErrors: 0.12 } }],
      until: 300_000,
      goals: [{ probe: 'right', atLeast: 1 }],
      misses: [
        {
          text: 'The design catches a badly broken release, but did not roll back one that fails every eighth request.',
        },
      ],
    },
  ],
  compare: [sharedOutage],
  widen: [sharedOutage],
}
