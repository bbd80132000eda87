import { describe, expect, test } from 'vitest'
import {
  ackDelay,
  confirmSignal,
  finish,
  offer,
  reconfigure,
  take,
} from '../../../src/engines/backpressure/operations.ts'
import { createQueue, inServiceCount, type QueueConfig, signalOf } from '../../../src/engines/backpressure/queue.ts'
import {
  defaultWatermarks,
  pressureThreshold,
  rejectThreshold,
  resumeThreshold,
  watermarksFromRatios,
} from '../../../src/engines/backpressure/watermarks.ts'
import { Driver, plain } from './queue-driver.ts'
import { defaultBands, queueDepth } from './readings.ts'

describe('default watermarks at capacity 1000', () => {
  const marks = defaultWatermarks(1000)

  test('backpressure starts above 800 and ends below 600, and rejection starts at 1000', () => {
    expect([pressureThreshold(marks), resumeThreshold(marks), rejectThreshold(marks)]).toEqual([801, 599, 1000])
  })

  test('uses a single threshold without hysteresis', () => {
    expect(resumeThreshold({ ...marks, hysteresis: false })).toBe(800)
  })

  test('equal or crossed watermarks still give backpressure when full and none when empty', () => {
    for (const [high, low] of [
      [1, 1],
      [0, 0],
      [0.2, 0.9],
      [0, 1],
    ] as const) {
      for (const rule of ['watermarks', 'bands', 'drain'] as const) {
        const odd = { rule, ...watermarksFromRatios(7, high, low), hysteresis: true }
        expect(resumeThreshold(odd)).toBeGreaterThanOrEqual(0)
        expect(resumeThreshold(odd)).toBeLessThan(pressureThreshold(odd))
        expect(pressureThreshold(odd)).toBeLessThanOrEqual(rejectThreshold(odd))
        expect(rejectThreshold(odd)).toBeLessThanOrEqual(7)
      }
    }
  })
})

test('bands: 599 is green, 600 and 800 are yellow, and 801 is red and rejects', () => {
  const driver = new Driver({ ...plain, ...defaultBands(1000) })
  const seen = new Map<number, string>()
  for (let item = 0; item < 900; item += 1) {
    driver.offer(item)
    seen.set(driver.depth, driver.signal)
  }
  expect([599, 600, 800, 801].map((at) => seen.get(at))).toEqual(['green', 'yellow', 'yellow', 'red'])
  expect(driver.depth).toBe(801)
  driver.take()
  expect([driver.depth, driver.signal]).toEqual([800, 'yellow'])
  driver.takeMany(201)
  expect([driver.depth, driver.signal]).toEqual([599, 'green'])
})

test('watermarks: takes each transition at its threshold while filling and draining', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(10) })
  for (let item = 0; item < 12; item += 1) driver.offer(item)
  driver.takeMany(10)
  expect(driver.story).toEqual([
    'fills 7',
    'presses 9',
    'fillsUp 10',
    'drops 10',
    'dropsMore 10',
    'eases 9',
    'relaxes 5',
  ])
})

test('drain: applies backpressure from the high watermark until empty', () => {
  const driver = new Driver({ ...plain, rule: 'drain', capacity: 100, high: 16, low: 0 })
  driver.offerMany(15)
  expect(driver.signal).toBe('green')
  driver.offer(15)
  expect(driver.signal).toBe('yellow')
  driver.takeMany(15)
  expect([driver.depth, driver.signal]).toEqual([1, 'yellow'])
  driver.take()
  expect(driver.signal).toBe('green')
})

test('enters Slowing only when the latest signal arrives', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(10) })
  driver.offerMany(9)
  expect(driver.queue.state).toBe('pressuring.signaling')
  confirmSignal(driver.queue, driver.queue.generation)
  expect(driver.queue.state).toBe('pressuring.slowing')
  driver.offer(9)
  driver.take()
  confirmSignal(driver.queue, 1)
  expect(driver.queue.state).toBe('pressuring.signaling')
})

test('dropOldest evicts the head and stays full', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(3), overflow: 'dropOldest' })
  driver.offerMany(3)
  expect(driver.offer(3, 7)).toBe('accepted')
  expect(driver.queue.dropped).toMatchObject({ count: 1, items: [0], waited: [7] })
  expect([driver.take(), driver.take(), driver.take(), driver.take()]).toEqual([1, 2, 3, -1])
  expect(driver.queue).toMatchObject({ offered: 4, accepted: 4, rejected: 0, lost: 1, served: 3 })
})

test('block admits waiting items in FIFO order and stays red meanwhile', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(3), overflow: 'block' })
  driver.offerMany(3)
  expect([driver.offer(3, 10), driver.offer(4, 20)]).toEqual(['blocked', 'blocked'])
  expect(driver.take(25)).toBe(0)
  expect(driver.queue.admitted).toMatchObject({ count: 1, items: [3], waited: [15] })
  expect([driver.depth, driver.signal]).toEqual([3, 'red'])
  driver.takeMany(2)
  expect(driver.signal).toBe('yellow')
  expect(driver.queue).toMatchObject({ offered: 5, accepted: 5, rejected: 0, lost: 0 })
})

test('counts and removes a blocked item that times out', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(1), overflow: 'block' })
  driver.offerMany(3)
  expect([driver.abandon(1), driver.abandon(1), driver.abandon(0)]).toEqual([true, false, false])
  driver.take()
  expect(driver.queue.admitted.items[0]).toBe(2)
  expect(driver.queue).toMatchObject({ offered: 3, accepted: 2, abandoned: 1 })
})

test('takes every intermediate transition when the depth crosses several thresholds', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(100) })
  driver.offerMany(50)
  reconfigure(driver.queue, { ...plain, ...defaultWatermarks(40) }, 5)
  expect(driver.queue.trail.edges.slice(0, driver.queue.trail.count)).toEqual(['presses', 'fillsUp'])
  expect(driver.queue).toMatchObject({ lost: 10, dropped: { count: 10 } })
  expect(queueDepth(driver.queue)).toBe(40)
  reconfigure(driver.queue, { ...plain, ...defaultWatermarks(100) }, 6)
  expect(signalOf(driver.queue.state)).toBe('green')
})

test('a dequeued item is in service until it finishes', () => {
  const driver = new Driver({ ...plain, ...defaultWatermarks(5) })
  driver.offerMany(3)
  driver.takeMany(2)
  finish(driver.queue)
  expect(inServiceCount(driver.queue)).toBe(1)
  expect(driver.queue).toMatchObject({ served: 2, finished: 1 })
})

test('delays acknowledgements on yellow but not on green', () => {
  const config: QueueConfig = { ...plain, ...defaultBands(10), holdBack: 50 }
  const queue = createQueue(0)
  offer(queue, config, 0, 0)
  expect(ackDelay(queue, config)).toBe(0)
  for (let item = 1; item < 6; item += 1) offer(queue, config, item, 0)
  expect(ackDelay(queue, config)).toBe(50)
  take(queue, config, 1)
  expect(ackDelay(queue, config)).toBe(0)
})
