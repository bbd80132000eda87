import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { params } from './params/index.ts'

const unguarded = { guard: 'none', tries: 1 } as const
const nginx = { balance: 'roundRobin', guard: 'nginx', tries: 6, retryOn: 'noAnswer', budget: 'none' } as const

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'fast-failure',
    title: 'Failing fast',
    watch: 'Watch the backend that fails fastest.',
    description:
      'From 3 s, backend 3 fails in 2 ms. It always looks idle, so it attracts half the traffic. ' +
      'Breakers are enabled at 9 s.',
    params: { ...unguarded, balance: 'leastConnections' },
    acts: [
      { at: 3000, do: 'break' },
      { at: 9000, set: { guard: 'breaker' } },
      { at: 16_000, do: 'heal' },
    ],
    from: 1000,
    fault: ['break', 'heal'],
    pauseAt: { part: 'backend.barred', times: 1 },
    summary: [
      'The broken backend looked least busy.',
      'It got {watchedShare} of the traffic until its breaker opened. **{hurt} requests** failed; with ' +
        'breakers from the start, {against.hurt} would have.',
    ],
    baseline: { title: 'with breakers from the start', set: { guard: 'breaker' } },
    shows: { by: 25_000, parts: { 'tries.fails': 600, 'backend.failsTrial': 1, 'backend.recovers': 1 } },
  },
  {
    key: 'noisy',
    title: 'One noisy user',
    watch: 'Watch the global limit reject everyone.',
    description:
      'From 3 s, one user sends 600 requests per second and exhausts the global limit. ' +
      'A per-user limit is added at 12 s.',
    params: { userRate: 0, globalRate: 480 },
    acts: [
      { at: 3000, do: 'noisy' },
      { at: 12_000, set: { userRate: 20 } },
    ],
    fault: ['noisy', 'calm'],
    shows: { by: 15_000, parts: { 'gates.afterRefused': 4000, 'users.recover': 1 } },
  },
  {
    key: 'slow',
    title: 'One slow backend',
    watch: 'Watch three algorithms handle a slow backend.',
    description:
      'From 3 s backend 3 is ten times slower. Round robin, then least connections at 13 s, then peak EWMA at 25 s.',
    params: { ...unguarded, balance: 'roundRobin' },
    acts: [
      { at: 3000, set: { backend3: 'slow' } },
      { at: 13_000, set: { balance: 'leastConnections' } },
      { at: 25_000, set: { balance: 'peakEwma' } },
    ],
    shows: { by: 28_000, parts: { 'tries.timesOut': 150, 'users.recover': 1 } },
  },
  {
    key: 'herd',
    title: 'Latency herding',
    watch: 'Watch all requests pile onto one backend.',
    description:
      'All traffic goes to whichever backend was recently fastest. From 15 s, peak EWMA also counts in-flight requests.',
    params: { ...unguarded, balance: 'latency' },
    acts: [{ at: 15_000, set: { balance: 'peakEwma' } }],
    shows: { by: 20_000, parts: { 'tries.succeeds': 4000 } },
  },
  {
    key: 'forged',
    title: 'Forged tokens',
    watch: 'Watch forged tokens overload the token check.',
    description:
      'From 3 s, 1,500 forged tokens arrive per second, each taking 1 ms to verify. ' +
      'A pre-auth IP limit is added at 13 s.',
    params: { gateOrder: 'kong', verifyCost: 1 },
    acts: [
      { at: 3000, do: 'forge' },
      { at: 13_000, set: { gateOrder: 'twoWalls', addressRate: 100 } },
    ],
    fault: ['forge', 'calm'],
    shows: { by: 16_000, parts: { 'gates.overloaded': 5000, 'gates.beforeRefused': 2000, 'users.recover': 1 } },
  },
  {
    key: 'poison',
    title: 'The poison request',
    watch: 'Watch retries crash all six backends.',
    description:
      'With NGINX’s defaults, one request at 4 s crashes all six backends. At 24 s, another is limited to two attempts.',
    params: nginx,
    acts: [
      { at: 4000, do: 'poison' },
      { at: 20_000, set: { tries: 2 } },
      { at: 24_000, do: 'poison' },
    ],
    fault: ['poison'],
    shows: { by: 25_000, parts: { 'tries.spreads': 4, 'tries.crashes': 4, 'tries.nobody': 2000 } },
  },
  {
    key: 'storm',
    title: 'Retry storm',
    watch: 'Watch the storm outlast its cause.',
    description:
      'Three backends are slow from 4 s to 10 s. Retries keep all six overloaded until a budget is set at 30 s.',
    params: {
      arrivalRate: 400,
      userRate: 0,
      balance: 'roundRobin',
      guard: 'none',
      tries: 3,
      tryTimeout: 250,
      budget: 'none',
      slowFactor: 30,
    },
    acts: [
      { at: 4000, set: { backend1: 'slow', backend2: 'slow', backend3: 'slow' } },
      { at: 10_000, do: 'heal' },
      { at: 30_000, set: { budget: 'finagle' } },
    ],
    speed: 2,
    shows: { by: 42_000, parts: { 'tries.retries': 14_000, 'tries.noBudget': 500, 'users.recover': 1 } },
  },
  {
    key: 'new-key',
    title: 'A new signing key',
    watch: 'Watch valid tokens get 401.',
    description:
      'From 3 s, tokens are signed with a new key. Rejections grow until the gateway refreshes its keys at 20 s.',
    params: { keysEvery: 20_000 },
    acts: [{ at: 3000, do: 'newKey' }],
    fault: ['newKey'],
    shows: { by: 22_000, parts: { 'gates.invalid': 500, 'users.recover': 1 } },
  },
  {
    key: 'ejection',
    title: 'Envoy’s ejection limit',
    watch: 'Watch a 10% limit prevent an ejection.',
    description:
      'Ejecting one of six backends would exceed the 10% limit, which is lifted at 8 s. At 12 s, three more ' +
      'fail and trigger panic mode.',
    params: { balance: 'leastRequest', guard: 'outlier', tries: 1, baseEjection: 10_000 },
    acts: [
      { at: 3000, do: 'break' },
      { at: 8000, set: { mostEjected: 1 } },
      { at: 12_000, set: { backend4: 'fails', backend5: 'fails', backend6: 'fails' } },
      { at: 16_000, do: 'heal' },
    ],
    shows: { by: 21_000, parts: { 'backend.panics': 4, 'backend.calms': 4, 'backend.returns': 1 } },
  },
  {
    key: 'long-lived',
    title: 'Uneven gRPC load',
    watch: 'Watch three new backends stay idle.',
    description:
      'Each user keeps one connection. Three backends are added at 4 s but get no traffic until a maximum connection ' +
      'age is set at 14 s.',
    params: { ...unguarded, balance: 'roundRobin', backends: 3, longLived: true },
    acts: [
      { at: 4000, set: { backends: 6 } },
      { at: 14_000, set: { maxConnectionAge: 15_000 } },
    ],
    shows: { by: 20_000, parts: { 'tries.succeeds': 4000 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'Four healthy backends that can serve 40 requests per second, with breakers, one retry and a per-user limit.',
    params: {
      arrivalRate: 8,
      arrivals: 'even',
      badTokens: 0,
      noScope: 0,
      posts: 0,
      balance: 'roundRobin',
      backends: 4,
      workers: 2,
      serviceTime: 200,
      serviceDistribution: 'constant',
      userRate: 10,
      userBurst: 10,
      errorsInRow: 3,
      openWait: 3000,
      openWaitLongest: 6000,
      baseEjection: 5000,
      mostEjected: 0.5,
      failTimeout: 5000,
    },
    from: 2000,
    fault: ['break', 'heal'],
    shows: { by: 10_000, parts: { 'tries.succeeds': 70 } },
  },
])
