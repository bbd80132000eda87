import { describe, expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { erlangB } from '../../../src/kits/erlang.ts'
import { erlangWait } from '../../../src/labs/autoscaling/theory/formulas.ts'
import { mm1kLossProbability, pollaczekWait } from '../../../src/labs/backpressure/theory/formulas.ts'
import { cascadingTimeouts } from '../../../src/labs/cascading-timeouts/lab.ts'
import { compile, estimate, Run } from '../run.ts'

const seeds = Array.from({ length: 10 }, (_, i) => i + 1)
/** The two-sided 99.9% quantile of Student's t for ten samples. */
const T_999 = 4.78

const latency = (run: Run): number => run.read('meanLatency')
const loss = (run: Run): number => run.read('failed') / run.read('requests')
const single = (rate: number, service: object) => ({ traffic: { to: 'a', rate }, services: { a: service } })

describe('queueing theory', () => {
  test.each([
    ['M/M/1 latency', single(50, { workers: 1, serviceTime: '10ms' }), latency, 20],
    ['M/M/4 latency', single(70, { workers: 4, serviceTime: '40ms' }), latency, 40 * (1 + erlangWait(4, 0.7))],
    ['M/M/∞ latency', single(70, { serviceTime: '2s' }), (run: Run) => run.mean(200_000, 300_000, 'a.busy'), 140],
    [
      'M/D/1 latency',
      single(60, { workers: 1, serviceTime: '10ms', distribution: 'constant' }),
      latency,
      10 * (1 + pollaczekWait(0.6, 0)),
    ],
    ['M/M/5/5 loss', single(80, { workers: 5, queue: 0, serviceTime: '50ms' }), loss, erlangB(5, 4)],
    ['M/M/1/4 loss', single(90, { workers: 1, queue: 3, serviceTime: '10ms' }), loss, mm1kLossProbability(4, 0.9)],
    [
      'two cores under unlimited workers are an M/M/2 queue plus the waiting time',
      single(60, { serviceTime: '50ms', cpuTime: '20ms', cores: 2 }),
      latency,
      30 + 20 * (1 + erlangWait(2, 0.6)),
    ],
    [
      'random load balancing splits the traffic into independent M/M/1 queues',
      {
        traffic: { to: 'a', rate: 75, balancer: 'random' },
        services: { a: { replicas: 3, workers: 1, serviceTime: '20ms' } },
      },
      latency,
      40,
    ],
    [
      'the slower of two parallel exponential calls takes 1.5 times their mean',
      {
        traffic: { to: 'a', rate: 20 },
        services: { a: { serviceTime: 0, parallel: true, calls: ['b', 'c'] }, b: {}, c: {} },
      },
      latency,
      15,
    ],
  ])('%s', (_, spec, read, expected) => {
    const lab = compile(spec)
    const { error, mean } = estimate(seeds.map((seed) => read(new Run(lab, { seed }).until(200_000))))
    expect(error / expected).toBeLessThan(0.015)
    expect(Math.abs(mean - expected)).toBeLessThan(T_999 * error)
  })
})

describe('agreement with the cascading-timeouts lab', () => {
  const chain = {
    arrivalRate: 40,
    patience: 2000,
    workers: 4,
    wider: 4,
    ownWork: 10,
    hopTime: 1,
    serviceDistribution: 'exponential',
    backoff: 'half',
    retryBackoff: 50,
  }

  /** The same chain as a system. `call` applies to both hops. */
  function asSystem(set: ParamValues, call: object) {
    const hop = { latency: '1ms', timeout: `${set['callTimeout']}ms`, ...call }
    const upstream = { serviceTime: '10ms', distribution: 'constant' }
    return {
      traffic: { to: 'a', rate: 40, timeout: '2s', latency: '1ms', propagateDeadline: 'propagateDeadline' in call },
      services: {
        a: { ...upstream, workers: 64, calls: { b: hop } },
        b: { ...upstream, workers: 16, calls: { c: hop } },
        c: { workers: 4, serviceTime: `${set['serviceTime']}ms` },
      },
    }
  }

  const retry = { attempts: 2, backoff: '50ms', jitter: 'equal' }

  const cases: readonly [string, ParamValues, object][] = [
    ['timeouts near saturation', { serviceTime: 80, callTimeout: 250 }, {}],
    ['retries at both hops', { serviceTime: 15, callTimeout: 40, retryAttempts: 1 }, { retry }],
    [
      'a retry budget',
      { serviceTime: 60, callTimeout: 120, retryAttempts: 1, budget: 'sre' },
      { retry: { ...retry, budget: 0.1 } },
    ],
    [
      'deadline propagation under overload',
      { serviceTime: 120, callTimeout: 300, passesDeadline: true, reserve: 0, begins: 'notOver' },
      { propagateDeadline: true },
    ],
  ]

  test.each(cases)('%s', (_, set, call) => {
    const lab = compile(asSystem(set, call))
    const ours = seeds.map((seed) => new Run(lab, { seed }).until(100_000))
    const theirs = seeds.map((seed) => new Run(cascadingTimeouts, { seed, set: { ...chain, ...set } }).until(100_000))
    const failures = [
      estimate(ours.map((run) => 1 - run.read('succeeded') / run.read('requests'))),
      estimate(theirs.map((run) => 1 - run.read('answered') / run.read('offered'))),
    ] as const
    const error = Math.hypot(failures[0].error, failures[1].error)
    // The failure rate must be well above its sampling error, or agreement would mean nothing.
    expect(failures[1].mean).toBeGreaterThan(8 * error)
    expect(Math.abs(failures[0].mean - failures[1].mean)).toBeLessThan(3 * error)
  })
})
