import type { FurtherCheck } from '../../../contract/check.ts'
import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'

const survivesPauses: FurtherCheck = {
  title: 'No stale write when the holder is paused for 3.5 s',
  acts: [3000, 10_000, 17_000].map((at) => ({ at, do: 'pause' })),
  until: 25_000,
  goals: [{ probe: 'ownConflicts', atMost: 0 }],
  misses: [{ text: 'The client resumed after its lock had expired, and its write was accepted.' }],
}

export const further: FurtherDesignChecks = {
  clock: [
    {
      title: 'Without pauses, make 3 writes in a minute when each job takes 3 s',
      fixed: { workTime: 3000 },
      acts: [],
      until: 60_000,
      goals: [{ probe: 'ownWrites', atLeast: 3 }],
      misses: [
        {
          text:
            'Heartbeats kept the lease valid through a long job, but the client abandoned its write. What counts is ' +
            'the time that the lease has left, not how long it has been held.',
        },
      ],
    },
  ],
  look: [survivesPauses],
  alone: [survivesPauses],
}
