import { describe, expect, test } from 'vitest'
import {
  consumeDemand,
  createSubscription,
  recordConsumed,
  replenishThreshold,
  requestItems,
  startSubscription,
  UNBOUNDED_DEMAND,
} from '../../../src/engines/backpressure/credit.ts'
import { jainIndex } from '../../../src/engines/backpressure/fairness.ts'
import {
  adjustRate,
  createProducer,
  handleRejection,
  type ProducerConfig,
  receiveSignal,
  sendingRate,
} from '../../../src/engines/backpressure/producer.ts'

const numbers: ProducerConfig = {
  reaction: 'ignore',
  pausesAt: 'yellow',
  addedDelay: 90,
  increase: 5,
  decrease: 0.5,
  round: 100,
  minRate: 1,
}

test('a producer that ignores signals keeps its rate', () => {
  const producer = createProducer(100)
  receiveSignal(producer, numbers, 'red', 1, 0)
  expect(sendingRate(producer, numbers, 100)).toBe(100)
})

describe('pause', () => {
  test('pauses at the configured signal and resumes only on green', () => {
    const config: ProducerConfig = { ...numbers, reaction: 'pause', pausesAt: 'red' }
    const producer = createProducer(100)
    const rates = (['yellow', 'red', 'yellow', 'green'] as const).map((signal, i) => {
      receiveSignal(producer, config, signal, i + 1, i)
      return sendingRate(producer, config, 100)
    })
    expect(rates).toEqual([100, 0, 0, 100])
  })

  test('ignores an out-of-order signal', () => {
    const config: ProducerConfig = { ...numbers, reaction: 'pause' }
    const producer = createProducer(100)
    receiveSignal(producer, config, 'green', 2, 0)
    const { epoch } = producer
    receiveSignal(producer, config, 'yellow', 1, 1)
    receiveSignal(producer, config, 'yellow', 2, 1)
    expect([producer.signal, producer.paused, producer.epoch]).toEqual(['green', false, epoch])
  })
})

test('adding 90 ms to a 10 ms gap gives 10 items per second', () => {
  const config: ProducerConfig = { ...numbers, reaction: 'fixedDelay' }
  const producer = createProducer(100)
  expect(sendingRate(producer, config, 100)).toBe(100)
  receiveSignal(producer, config, 'yellow', 1, 0)
  expect(sendingRate(producer, config, 100)).toBeCloseTo(10, 12)
})

describe('AIMD', () => {
  const config: ProducerConfig = { ...numbers, reaction: 'aimd' }

  test('increases in each green period, up to the desired rate', () => {
    const producer = createProducer(90)
    for (let i = 1; i <= 3; i += 1) adjustRate(producer, config, 100, i * 100)
    expect(sendingRate(producer, config, 100)).toBe(100)
    expect(sendingRate(producer, config, 50)).toBe(50)
  })

  test('the first decrease does not wait for a round', () => {
    const producer = createProducer(80)
    receiveSignal(producer, config, 'yellow', 1, config.round / 2)
    expect(producer.rate).toBe(40)
  })

  test('decreases at most once per round', () => {
    const producer = createProducer(80)
    receiveSignal(producer, config, 'yellow', 1, 1000)
    expect(handleRejection(producer, config, 1050)).toBe(false)
    receiveSignal(producer, config, 'red', 2, 1099)
    expect(producer.rate).toBe(40)
    expect(handleRejection(producer, config, 1100)).toBe(true)
    adjustRate(producer, config, 100, 1200)
    expect(producer.rate).toBe(10)
  })

  test('never falls below the minimum rate', () => {
    const producer = createProducer(80)
    for (let i = 0; i < 20; i += 1) handleRejection(producer, config, i * 100)
    expect(producer.rate).toBe(1)
  })

  test('other strategies ignore rejections', () => {
    expect(handleRejection(createProducer(80), numbers, 0)).toBe(false)
  })
})

describe('credit', () => {
  const config: ProducerConfig = { ...numbers, reaction: 'credit' }

  test('sends only against accumulated demand', () => {
    const producer = createProducer(100)
    expect([sendingRate(producer, config, 100), consumeDemand(producer)]).toEqual([0, false])
    requestItems(producer, 1)
    requestItems(producer, 2)
    expect(sendingRate(producer, config, 100)).toBe(100)
    expect([
      consumeDemand(producer),
      consumeDemand(producer),
      consumeDemand(producer),
      consumeDemand(producer),
    ]).toEqual([true, true, true, false])
  })

  test('increments the epoch only when credit runs out or returns', () => {
    const producer = createProducer(100)
    const epochs = [
      () => requestItems(producer, 1),
      () => requestItems(producer, 1),
      () => consumeDemand(producer),
      () => consumeDemand(producer),
    ].map((act) => {
      act()
      return producer.epoch
    })
    expect(epochs).toEqual([1, 1, 1, 2])
  })

  test('rejects a request for zero items', () => {
    for (const amount of [0, -1, Number.NaN]) {
      expect(() => requestItems(createProducer(1), amount)).toThrow('more than 0')
    }
  })

  test('unbounded demand is never used up', () => {
    const producer = createProducer(100)
    requestItems(producer, UNBOUNDED_DEMAND)
    requestItems(producer, UNBOUNDED_DEMAND)
    consumeDemand(producer)
    expect(producer.demand).toBe(UNBOUNDED_DEMAND)
  })

  test('replenishes credit once 75% is consumed', () => {
    const subscription = createSubscription()
    const credit = { prefetch: 8, refill: 0.75 }
    expect([startSubscription(subscription, credit), replenishThreshold(credit)]).toEqual([8, 6])
    const asked = Array.from({ length: 12 }, () => recordConsumed(subscription, credit))
    expect(asked).toEqual([0, 0, 0, 0, 0, 6, 0, 0, 0, 0, 0, 6])
    expect(subscription.outstanding).toBe(8)
  })
})

test('Jain’s index matches published examples and is NaN for all zeros', () => {
  expect(jainIndex([1, 2, 3, 4])).toBeCloseTo(0.8333, 4)
  expect(jainIndex([7, 7, 7])).toBe(1)
  expect(jainIndex([1, 1, 1, 0, 0, 0, 0, 0, 0, 0])).toBeCloseTo(0.3, 12)
  expect(jainIndex([0, 0])).toBeNaN()
})
