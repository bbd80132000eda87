import { describe, expect, test } from 'vitest'
import { CLIENT_ERROR, CONNECTION_ERROR, drawFault, OK, SERVER_ERROR, TIMEOUT } from '../../../src/kits/faults.ts'
import { retryWait } from '../../../src/kits/retries.ts'
import { drawServiceTime, type ServiceTime } from '../../../src/kits/service-time.ts'
import {
  createService,
  offerRequest,
  releaseWorker,
  takeNextRequest,
} from '../../../src/labs/autoscaling/theory/service.ts'
import { Random, seededStreams } from '../../../src/sim/random.ts'

const stream = (seed = 7) => new Random(seededStreams(seed, ['any']), 0)

describe('a service', () => {
  test('serves requests in FIFO order', () => {
    const backend = createService()
    for (const call of [11, 12, 13, 14]) expect(offerRequest(backend, call, 2, 10)).toBe(true)
    expect([takeNextRequest(backend, 2), takeNextRequest(backend, 2), takeNextRequest(backend, 2)]).toEqual([
      11, 12, -1,
    ])
    releaseWorker(backend)
    expect([takeNextRequest(backend, 2), takeNextRequest(backend, 2)]).toEqual([13, -1])
  })

  test('rejects when the queue is full, unless a worker is free', () => {
    const backend = createService()
    expect(offerRequest(backend, 1, 1, 0)).toBe(true)
    expect(takeNextRequest(backend, 1)).toBe(1)
    expect(offerRequest(backend, 2, 1, 0)).toBe(false)
    expect(offerRequest(backend, 2, 1, 1)).toBe(true)
    expect(offerRequest(backend, 3, 1, 1)).toBe(false)
  })

  test.each<ServiceTime['serviceDistribution']>(['constant', 'exponential', 'lognormal', 'pareto'])(
    'a %s service time has the declared mean',
    (serviceDistribution) => {
      const random = stream()
      const of: ServiceTime = { serviceDistribution, serviceTime: 40, serviceVariation: 0.5 }
      const drawn = Array.from({ length: 40_000 }, () => drawServiceTime(of, random))
      expect(Math.min(...drawn)).toBeGreaterThan(0)
      expect(drawn.reduce((sum, value) => sum + value, 0) / drawn.length / 40).toBeCloseTo(1, 1)
    },
  )

  test.each<ServiceTime['serviceDistribution']>(['lognormal', 'pareto'])('a %s time varies as declared', (kind) => {
    const random = stream()
    const of: ServiceTime = { serviceDistribution: kind, serviceTime: 1, serviceVariation: 0.4 }
    const drawn = Array.from({ length: 200_000 }, () => drawServiceTime(of, random))
    const mean = drawn.reduce((sum, value) => sum + value, 0) / drawn.length
    const variance = drawn.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / drawn.length
    expect(Math.sqrt(variance) / mean).toBeGreaterThan(0.35)
    expect(Math.sqrt(variance) / mean).toBeLessThan(0.45)
  })
})

test('faults occur at their configured rates, with one draw per request', () => {
  const shares = { connectionErrors: 0.1, lostAnswers: 0.2, serverErrors: 0.3, clientErrors: 0.05 }
  const random = stream()
  const counts = [0, 0, 0, 0, 0]
  for (let n = 0; n < 50_000; n += 1) {
    const fault = drawFault(shares, random)
    counts[fault] = (counts[fault] ?? 0) + 1
  }
  const share = (fault: number) => (counts[fault] ?? 0) / 50_000
  expect(share(OK)).toBeCloseTo(0.35, 1)
  expect(share(CONNECTION_ERROR)).toBeCloseTo(0.1, 1)
  expect(share(TIMEOUT)).toBeCloseTo(0.2, 1)
  expect(share(SERVER_ERROR)).toBeCloseTo(0.3, 1)
  expect(share(CLIENT_ERROR)).toBeCloseTo(0.05, 1)
})

test('waits before retries double, and jitter only shortens them', () => {
  const steady = { retryAttempts: 3, retryBackoff: 100, retryJitter: 0 }
  const random = stream()
  expect([1, 2, 3].map((attempt) => retryWait(steady, attempt, random))).toEqual([100, 200, 400])
  for (let n = 0; n < 100; n += 1) {
    const wait = retryWait({ ...steady, retryJitter: 1 }, 2, random)
    expect(wait).toBeGreaterThan(0)
    expect(wait).toBeLessThanOrEqual(200)
  }
  expect(retryWait(steady, 400, random)).toBe(60_000)
})
