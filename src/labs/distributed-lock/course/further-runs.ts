import type { FurtherRun, FurtherRuns } from '../../../course/model/further-run.ts'

const survivesPauses: FurtherRun = {
  title: 'No stale write when the holder is paused for 3.5 s',
  acts: [3000, 10_000, 17_000].map((at) => ({ at, do: 'pause' })),
  until: 25_000,
  goals: [{ probe: 'ownConflicts', atMost: 0 }],
  miss: 'The client resumed after its lock had expired, and its write was accepted.',
}

export const furtherRuns: FurtherRuns = {
  challenges: {
    pauses: [
      {
        title: 'No stale write when the network delays writes by 15 s',
        fixed: { pauseRate: 0 },
        acts: [5000, 25_000].map((at) => ({ at, do: 'delayWrite', with: { late: 15_000 } })),
        until: 45_000,
        goals: [{ probe: 'conflictsSoFar', atMost: 0 }],
        miss:
          'These settings survive the pauses, but a write that was delayed in the network arrived after its lock had ' +
          'passed on. No TTL or check in the client can stop it: only the storage can.',
      },
      {
        title: 'A crashed client’s lock is free within 10 s',
        fixed: { pauseRate: 0 },
        acts: [{ at: 5000, do: 'crash' }],
        until: 30_000,
        goals: [{ probe: 'orphanTime', atMost: 10_000 }],
        miss: 'No stale write was accepted, but a crashed client now blocks all others until its TTL of {ttl} runs out.',
      },
      {
        title: 'Without pauses, at most 5% of locks are lost in use',
        fixed: { pauseRate: 0 },
        acts: [],
        until: 60_000,
        goals: [{ probe: 'falseExpiryShare', atMost: 0.05 }],
        miss: 'No stale write was accepted, but with a TTL of {ttl}, even healthy clients lose their locks while they work.',
      },
    ],
    ttl: [
      {
        title: 'If each job takes 30 s, finish at least 5 in 130 s',
        fixed: { workTime: 30_000, workDistribution: 'constant', acquireTimeout: 60_000 },
        acts: [],
        until: 130_000,
        goals: [{ probe: 'rightWrites', atLeast: 5 }],
        miss: 'Short jobs lose no lock, but clients do not keep their leases to the end of a long one, so its work is wasted.',
      },
    ],
    crowd: [
      {
        title: 'No stale write',
        acts: [],
        until: 20_000,
        goals: [{ probe: 'conflictsSoFar', atMost: 0 }],
        miss: 'Clients get the lock quickly only because the previous holder loses it before its write has arrived.',
      },
    ],
  },
  designs: {
    clock: [
      {
        title: 'Without pauses, make 3 writes in a minute when each job takes 3 s',
        fixed: { workTime: 3000 },
        acts: [],
        until: 60_000,
        goals: [{ probe: 'ownWrites', atLeast: 3 }],
        miss:
          'Heartbeats kept the lease valid through a long job, but the client abandoned its write. What counts is ' +
          'the time that the lease has left, not how long it has been held.',
      },
    ],
    look: [survivesPauses],
    alone: [survivesPauses],
  },
}
