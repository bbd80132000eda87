import { describe, expect, test } from 'vitest'
import { consumeDemand, requestItems } from '../../../src/engines/backpressure/credit.ts'
import { type LimitConfig, netflixDefaults } from '../../../src/engines/backpressure/limit/config.ts'
import { createEstimate, updateLimit, vegasThresholds } from '../../../src/engines/backpressure/limit/estimate.ts'
import {
  acquirePermit,
  createConcurrencyLimiter,
  releasePermit,
} from '../../../src/engines/backpressure/limit/limiter.ts'
import {
  adjustRate,
  createProducer,
  handleRejection,
  type ProducerConfig,
  receiveSignal,
  sendingRate,
} from '../../../src/engines/backpressure/producer.ts'

describe('a concurrency limit of 32 whose usual latency is 64 ms (Netflix’s concurrency-limits)', () => {
  function update(config: LimitConfig, latency: number, inFlight: number, dropped: boolean) {
    const estimate = { ...createEstimate(config, 0.5), limit: 32, rttNoLoad: 64, longRtt: 64, longCount: 10 }
    const decision = updateLimit(estimate, config, latency, inFlight, dropped, 0.5)
    return [decision, Number(estimate.limit.toFixed(6))]
  }

  test.each([
    [5000, 16, false, 'uncongested', 33],
    [5000, 15, false, 'underused', 32],
    [5001, 15, false, 'congested', 28],
    [0, 15, true, 'dropped', 28],
  ])('AIMD after %d ms with %i in flight, dropped %s: %s', (latency, inFlight, dropped, ...expected) => {
    expect(update(netflixDefaults('aimd'), latency, inFlight, dropped)).toEqual(expected)
  })

  // The estimated queue is ⌈32 · (1 − 64 ÷ latency)⌉: 1 at 66 ms, 2 at 67 ms, 3 at 70 ms, 6 at 78 ms and 7 at 79 ms.
  test.each([
    [0, 16, false, 'unmeasured', 32],
    [0, 1, true, 'dropped', 31],
    [63, 16, true, 'dropped', 31],
    [63, 16, false, 'baseline', 32],
    [64, 15, false, 'underused', 32],
    [66, 16, false, 'uncongested', 38],
    [67, 16, false, 'uncongested', 33],
    [70, 16, false, 'steady', 32],
    [78, 16, false, 'steady', 32],
    [79, 16, false, 'congested', 31],
  ])('Vegas after %d ms with %i in flight, dropped %s: %s', (latency, inFlight, dropped, ...expected) => {
    expect(update(netflixDefaults('vegas'), latency, inFlight, dropped)).toEqual(expected)
  })

  test.each([
    [0, 16, false, 'unmeasured', 32],
    [64, 16, true, 'dropped', 32],
    [64, 15, false, 'underused', 32],
    [96, 16, false, 'uncongested', 32.8],
    [128, 16, false, 'congested', 31.2],
    [999, 16, false, 'congested', 29.6],
  ])('Gradient2 after %d ms with %i in flight, dropped %s: %s', (latency, inFlight, dropped, ...expected) => {
    expect(update({ ...netflixDefaults('gradient2'), longWindow: Infinity }, latency, inFlight, dropped)).toEqual(
      expected,
    )
  })

  test('Vegas moves only part of the way if it is smoothed', () => {
    expect(update({ ...netflixDefaults('vegas'), smoothing: 0.25 }, 66, 16, false)).toEqual(['uncongested', 33.5])
  })

  test('a fixed limit makes no decision', () => {
    expect(update(netflixDefaults('fixed'), 64, 16, true)).toEqual([undefined, 32])
  })
})

test.each([
  ['aimd', 20, 200],
  ['gradient2', 20, 200],
  ['vegas', 1, 1000],
] as const)('Netflix’s %s stays between %i and %i', (limiter, minLimit, maxLimit) => {
  expect(netflixDefaults(limiter)).toMatchObject({ minLimit, maxLimit })
})

test.each([
  [99, 3, 6],
  [100, 6, 12],
])('Vegas keeps a limit of %i while it estimates a queue of %i to %i', (limit, alpha, beta) => {
  expect(vegasThresholds(limit)).toEqual({ alpha, beta })
})

test.each([
  [0, 20],
  [0.5, 30],
])('with a draw of %d, Vegas takes a new baseline every %i samples at a limit of 20', (draw, samples) => {
  const config = { ...netflixDefaults('vegas'), probeMultiplier: 2 }
  const estimate = createEstimate(config, draw)
  const baselines = Array.from({ length: 2 * samples }, (_, index) => index + 1).filter(
    () => updateLimit(estimate, config, 64, 1, false, draw) === 'baseline',
  )
  expect(baselines).toEqual([1, samples, 2 * samples])
})

test('a limiter counts each call once', () => {
  const config = { ...netflixDefaults('aimd'), initialLimit: 2 }
  const limiter = createConcurrencyLimiter(config, 0.5)
  expect([1, 2, 3].map(() => acquirePermit(limiter, config))).toEqual([1, 2, 0])
  expect(releasePermit(limiter, config, 1, 'ignored', 10, 0.5)).toBeUndefined()
  expect(limiter).toMatchObject({ requested: 3, rejected: 1, ended: 1, inFlight: 1 })
})

describe('a producer', () => {
  const aimd: ProducerConfig = {
    reaction: 'aimd',
    pausesAt: 'red',
    addedDelay: 100,
    increase: 4,
    decrease: 0.5,
    round: 100,
    minRate: 1,
  }

  test.each([
    ['pause', 'yellow', 'yellow', 0],
    ['pause', 'red', 'yellow', 10],
    ['pause', 'red', 'red', 0],
    ['fixedDelay', 'red', 'yellow', 5],
    ['aimd', 'red', 'yellow', 5],
    ['aimd', 'red', 'green', 10],
    ['ignore', 'red', 'red', 10],
  ] as const)(
    'with the strategy %s that pauses at %s sends after a %s signal at %i/s of 10/s',
    (reaction, pausesAt, signal, rate) => {
      const config = { ...aimd, reaction, pausesAt }
      const producer = createProducer(10)
      receiveSignal(producer, config, signal, 1, 0)
      expect(sendingRate(producer, config, 10)).toBe(rate)
      expect([producer.decreases, producer.epoch]).toEqual(reaction === 'aimd' && rate < 10 ? [1, 2] : [0, 1])
    },
  )

  test.each([
    [2, 6, 1],
    [8, 10, 1],
    [10, 10, 0],
    [12, 12, 0],
  ])('that wants 10/s goes from %i/s to %i/s in a green period', (from, rate, epoch) => {
    const producer = createProducer(from)
    adjustRate(producer, aimd, 10, 0)
    expect(producer).toMatchObject({ rate, epoch })
  })

  test('lowers its rate at most once in a round', () => {
    const producer = createProducer(16)
    expect([50, 149, 150].map((now) => handleRejection(producer, aimd, now))).toEqual([true, false, true])
    expect(producer.rate).toBe(4)
  })

  test('schedules its sends again only when its credit begins or ends', () => {
    const producer = createProducer(10)
    const request = () => requestItems(producer, 1)
    const consume = () => consumeDemand(producer)
    const epochs = [request, request, consume, consume, consume].map((operation) => {
      operation()
      return producer.epoch
    })
    expect(epochs).toEqual([1, 1, 1, 2, 2])
  })
})
