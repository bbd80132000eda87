import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

/** Tuning challenges. Each is evaluated over several random seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'pauses',
    title: 'Prevent stale writes',
    text:
      'Clients pause at random for 1.5 s on average. To stop the stale writes, a team has raised the TTL to a minute ' +
      'and made each client check its clock. Find out which faults defeat that fix, and replace it.',
    background: 'With a **pre-write check**, a client confirms its lease before it sends a write.',
    fixed: {
      clients: 4,
      resources: 1,
      service: 'single',
      pauseRate: 0.08,
      pauseTime: 1500,
      thinkTime: 900,
      workTime: 400,
    },
    until: 180_000,
    goals: [
      { probe: 'conflictsSoFar', atMost: 0 },
      { probe: 'acceptedSoFar', atLeast: 120 },
    ],
    controls: ['ttl', 'guard', 'fencing'],
    starter: { ttl: 60_000, guard: 'ownClock' },
    screen: { chart: 'conflicts', diagram: 'storage', pictureHeight: 260 },
    explain(missed, { fencing }) {
      if (missed === 'acceptedSoFar')
        return (
          'No stale write was accepted, but too few writes were. With a TTL of {ttl}, a lock must outlast its work ' +
          'without blocking the others for long.'
        )
      if (fencing === 'none')
        return (
          'A client’s lock expired before its write arrived. ' +
          'The storage checks no fencing token, so it accepted the write.'
        )
      return (
        'A former holder’s write arrived before the storage had learned the next token, so its old token still ' +
        'passed the check.'
      )
    },
    hint:
      'A pause can outlast any TTL, so look at “Fencing token check”. The storage must learn each new token ' +
      'before its holder starts working. The TTL can then be short again.',
    solution: { fencing: 'published' },
    explanation:
      'A long TTL only makes stale writes rarer, and turns each crash into an outage. Fencing rejects a stale ' +
      'write however late it is, so the TTL needs to cover only a few heartbeats.',
    further: [
      {
        title: 'No stale write when the network delays writes by 15 s',
        fixed: { pauseRate: 0 },
        acts: [5000, 25_000].map((at) => ({ at, do: 'delayWrite', with: { late: 15_000 } })),
        until: 45_000,
        goals: [{ probe: 'conflictsSoFar', atMost: 0 }],
        misses: [
          {
            text:
              'These settings survive the pauses, but a write that was delayed in the network arrived after its lock had ' +
              'passed on. No TTL or check in the client can stop it: only the storage can.',
          },
        ],
      },
      {
        title: 'A crashed client’s lock is free within 10 s',
        fixed: { pauseRate: 0 },
        acts: [{ at: 5000, do: 'crash' }],
        until: 30_000,
        goals: [{ probe: 'orphanTime', atMost: 10_000 }],
        misses: [
          {
            text: 'No stale write was accepted, but a crashed client now blocks all others until its TTL of {ttl} runs out.',
          },
        ],
      },
      {
        title: 'Without pauses, at most 5% of locks are lost in use',
        fixed: { pauseRate: 0 },
        acts: [],
        until: 60_000,
        goals: [{ probe: 'falseExpiryShare', atMost: 0.05 }],
        misses: [
          {
            text: 'No stale write was accepted, but with a TTL of {ttl}, even healthy clients lose their locks while they work.',
          },
        ],
      },
    ],
  },
  {
    key: 'ttl',
    title: 'Tune the TTL',
    text:
      'Latency averages 150 ms and varies widely, and some messages are lost. Lose at most 0.1% of locks while ' +
      'they are in use, and free a crashed client’s lock within 4.5 s.',
    background: 'The holder renews its lock for a full TTL once per **heartbeat interval**.',
    fixed: {
      clients: 6,
      resources: 2,
      latency: 150,
      latencyDistribution: 'exponential',
      loss: 0.01,
      workTime: 1200,
      thinkTime: 1500,
      pauseRate: 0,
      crashRate: 0,
      answerTimeout: 1000,
    },
    acts: [
      { at: 60_000, do: 'crash' },
      { at: 120_000, do: 'crash' },
      { at: 180_000, do: 'crash' },
      { at: 240_000, do: 'crash' },
    ],
    until: 300_000,
    goals: [
      { probe: 'falseExpiryShare', atMost: 0.001 },
      { probe: 'orphanTime', atMost: 4500 },
    ],
    controls: ['ttl', 'heartbeat'],
    screen: { chart: 'locks', pictureHeight: 250 },
    explain(missed, { heartbeat, ttl }) {
      if (missed === 'orphanTime' && ttl <= 4500)
        return (
          'A heartbeat that was still in the network renewed the lock after its holder had crashed, so the others waited ' +
          'for longer than the TTL of {ttl}. The TTL must leave room for that delay.'
        )
      if (missed === 'orphanTime')
        return 'A crashed client cannot release its lock, so the others had to wait for its TTL of {ttl} to run out.'
      if (heartbeat === 0 || heartbeat >= ttl)
        return 'No heartbeat renews the lock within its TTL of {ttl}, so it expired while its holder was still working.'
      return (
        'With a heartbeat every {heartbeat}, late or lost messages let the TTL of {ttl} run out while the holder ' +
        'was still working.'
      )
    },
    hint:
      'A crash blocks the lock for up to one TTL. Fit several heartbeats into each TTL so that a late or lost ' +
      'one is harmless. Shorten the heartbeat interval before raising the TTL.',
    solution: { ttl: 3500, heartbeat: 300 },
    explanation:
      'The TTL bounds how long a crash blocks the lock. About ten heartbeats fit into it, so a live holder ' +
      'loses the lock only if they all fail. The cost is more messages.',
    further: [
      {
        title: 'If each job takes 30 s, finish at least 5 in 130 s',
        fixed: { workTime: 30_000, workDistribution: 'constant', acquireTimeout: 60_000 },
        acts: [],
        until: 130_000,
        goals: [{ probe: 'rightWrites', atLeast: 5 }],
        misses: [
          {
            text:
              'Short jobs lose no lock, but clients do not keep their leases to the end of a long one, ' +
              'so its work is wasted.',
          },
        ],
      },
    ],
  },
  {
    key: 'crowd',
    title: 'Handle heavy contention',
    text: 'Twelve clients compete for one lock. Use at most three requests per acquisition, with no acquire timeouts.',
    background:
      'The **wait strategy** says how a denied client learns that the lock is free: it polls with a backoff ' +
      'between attempts, or the service notifies all waiting clients, or only the first in a queue.',
    fixed: {
      clients: 12,
      resources: 1,
      service: 'single',
      thinkTime: 2000,
      workTime: 150,
      latency: 12,
      acquireTimeout: 5000,
    },
    acts: [{ at: 20_000, do: 'everybody' }],
    until: 60_000,
    goals: [
      { probe: 'requestsEach', atMost: 3 },
      { probe: 'gaveUpShare', atMost: 0 },
    ],
    controls: ['waiting', 'backoff', 'backoffBase'],
    screen: { chart: 'clients', pictureHeight: 290 },
    explain(missed, { waiting }) {
      if (waiting === 'herd')
        return 'Each release wakes all waiting clients. They all send a request, and only one gets the lock.'
      if (missed === 'requestsEach')
        return 'Clients poll for the lock, and every request that arrives while it is held is wasted.'
      return 'Clients that poll are served in no order, so some kept missing the free lock until their 5 s were up.'
    },
    hint: 'Polling wastes requests. Use a wait queue so that the service notifies the next client.',
    solution: { waiting: 'line' },
    explanation:
      'The service queues the clients and notifies only the next one. No request is spent on a held lock, and ' +
      'no client is overtaken.',
    further: [
      {
        title: 'No stale write',
        acts: [],
        until: 20_000,
        goals: [{ probe: 'conflictsSoFar', atMost: 0 }],
        misses: [
          {
            text: 'Clients get the lock quickly only because the previous holder loses it before its write has arrived.',
          },
        ],
      },
    ],
  },
])
