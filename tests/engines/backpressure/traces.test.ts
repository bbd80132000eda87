import { describe, expect, test } from 'vitest'
import type { ItemBatch } from '../../../src/engines/backpressure/batch.ts'
import {
  advertisedWindow,
  areClientsBlocked,
  createChain,
  totalBuffered,
} from '../../../src/engines/backpressure/chain/chain.ts'
import { type ChainConfig, createBufferConfig } from '../../../src/engines/backpressure/chain/config.ts'
import { deliver, send } from '../../../src/engines/backpressure/chain/transfer.ts'
import {
  abandon,
  confirmSignal,
  finish,
  offer,
  reconfigure,
  reject,
  take,
} from '../../../src/engines/backpressure/operations.ts'
import { createQueue, inServiceCount, type QueueConfig } from '../../../src/engines/backpressure/queue.ts'
import { arrivalTimeAt, indexOfItem } from '../../../src/engines/backpressure/timed-queue.ts'
import * as marks from '../../../src/engines/backpressure/watermarks.ts'
import { expectTrace } from '../steps.ts'

const small: QueueConfig = {
  rule: 'watermarks',
  capacity: 4,
  high: 2,
  low: 1,
  hysteresis: true,
  overflow: 'reject',
  holdBack: 0,
  target: 5,
  interval: 100,
}

/** Creates a queue with the items 1 to `depth`, each of which arrived at ten times its number. */
function fill(config: QueueConfig, depth: number) {
  const queue = createQueue(0)
  for (let item = 1; item <= depth; item += 1) offer(queue, config, item, 10 * item)
  return queue
}

const listBatch = ({ count, items, waited }: ItemBatch) => items.slice(0, count).map((item, at) => [item, waited[at]])

test.each([
  ['watermarks', true, [7, 9, 5, 10], [8, 6]],
  ['watermarks', false, [7, 9, 8, 10], [8, 8]],
  ['bands', true, [1, 6, 5, 9], [6, 6]],
  ['bands', false, [1, 6, 5, 9], [6, 6]],
  ['drain', false, [1, 8, 0, 10], [8, 0]],
] as const)(
  'the depths and reported watermarks of %s at 6 and 8 of 10, with hysteresis %s',
  (rule, hysteresis, depths, reported) => {
    const watermarks = { ...marks.defaultWatermarks(10), rule, hysteresis }
    const thresholds = [marks.fillingThreshold, marks.pressureThreshold, marks.resumeThreshold, marks.rejectThreshold]
    expect(thresholds.map((threshold) => threshold(watermarks))).toEqual(depths)
    expect([marks.pressureWatermark(watermarks), marks.resumeWatermark(watermarks)]).toEqual(reported)
  },
)

describe('a bounded queue', () => {
  test('signals once for each change of colour', () => {
    const queue = createQueue(0)
    const put = (item: number) => [offer(queue, small, item, 10 * item), queue.generation]
    expectTrace(queue.trail, [
      [() => put(1), ['accepted', 0], ''],
      [() => put(2), ['accepted', 0], 'fills 2 2'],
      [() => take(queue, small, 25), 1, 'empties 1 2'],
      [() => put(3), ['accepted', 0], 'fills 2 2'],
      [() => put(4), ['accepted', 1], 'presses 3 3 2'],
      [() => confirmSignal(queue, 0), undefined, ''],
      [() => confirmSignal(queue, 1), undefined, 'slows 3 1'],
      [() => confirmSignal(queue, 1), undefined, ''],
      [() => put(5), ['accepted', 2], 'fillsUp 4 4 4'],
      [() => put(6), ['rejected', 2], 'drops 4 6 1'],
      [() => reject(queue), 'rejected', ''],
      [() => put(7), ['rejected', 2], 'dropsMore 4 7 3'],
      [() => take(queue, small, 80), 2, 'eases 3 4'],
      [() => [1, 2, 3].map(() => take(queue, small, 90)), [3, 4, 5], 'relaxes 0 0 1'],
      [() => take(queue, small, 95), -1, ''],
    ])
    expect(queue).toMatchObject({ offered: 8, accepted: 5, rejected: 3, served: 5, peakDepth: 4, since: 90 })
  })

  test('that drops the oldest item reports it, and how long it waited', () => {
    const config = { ...small, overflow: 'dropOldest' } as const
    const queue = fill(config, 4)
    expectTrace(queue.trail, [
      [() => [offer(queue, config, 5, 50), listBatch(queue.dropped)], ['accepted', [[1, 40]]], 'drops 3 1 1'],
    ])
  })

  test('that blocks admits the producers that still wait, in order', () => {
    const config = { ...small, overflow: 'block' } as const
    const queue = fill(config, 4)
    expectTrace(queue.trail, [
      [() => offer(queue, config, 5, 50), 'blocked', 'blocks 4 5 1'],
      [() => [6, 7].map((item) => offer(queue, config, item, 60)), ['blocked', 'blocked'], 'blocks 4 7 3'],
      [() => [abandon(queue, 5), abandon(queue, 5)], [true, false], ''],
      [() => [take(queue, config, 75), listBatch(queue.admitted)], [1, [[6, 15]]], ''],
    ])
    expect(queue.abandoned).toBe(1)
  })

  test('that shrinks drops its newest items', () => {
    const queue = fill(small, 4)
    reconfigure(queue, { ...small, capacity: 2 }, 100)
    expect([listBatch(queue.dropped), queue.lost]).toEqual([
      [
        [4, 60],
        [3, 70],
      ],
      2,
    ])
  })

  test('can serve a newer item first', () => {
    const queue = fill(small, 3)
    expect([take(queue, small, 100, 2), queue.waited, take(queue, small, 100, 2)]).toEqual([3, 70, -1])
    expect([1, 2, 3].map((item) => indexOfItem(queue.fifo, item))).toEqual([0, 1, -1])
    expect([1, 2].map((index) => arrivalTimeAt(queue.fifo, index))).toEqual([20, NaN])
  })

  test('finishes no more items than it served', () => {
    const queue = fill(small, 2)
    take(queue, small, 30)
    expect(inServiceCount(queue)).toBe(1)
    finish(queue)
    finish(queue)
    expect(inServiceCount(queue)).toBe(0)
  })
})

describe('CoDel (RFC 8289)', () => {
  const config = { ...small, overflow: 'codel', capacity: 99, high: 99 } as const

  test('drops ever sooner while the delay stays high, and never the last items', () => {
    const queue = fill(config, 9)
    expectTrace(queue.codel.trail, [
      [() => take(queue, config, 14), 1, ''],
      [() => take(queue, config, 25), 2, 'exceeds 5 5 125'],
      [() => take(queue, config, 124), 3, ''],
      [() => take(queue, config, 125), 5, 'begins 75 100 1'],
      [() => take(queue, config, 224), 6, ''],
      [() => take(queue, config, 225), 8, `drops 1 2 ${100 / Math.SQRT2}, ends 145 5 2`],
      [() => [take(queue, config, 999), take(queue, config, 999)], [9, -1], ''],
    ])
  })

  test('forgets a high delay that falls within the interval', () => {
    const queue = fill(config, 5)
    expectTrace(queue.codel.trail, [
      [() => take(queue, config, 20), 1, 'exceeds 10 5 120'],
      [() => take(queue, config, 24), 2, 'falls 4 5 3'],
    ])
  })
})

describe('a chain of buffers that each hold 2 items, and push back at 2 until they are empty', () => {
  const layer = { capacity: 2, high: 1, low: 0 }

  function createDriver(changes: Partial<ChainConfig>) {
    const layers = { application: layer, tcp: layer, os: layer }
    const config: ChainConfig = {
      direction: 'outbound',
      layers,
      clients: 2,
      clientLimit: 9,
      sendsRejections: false,
      propagates: true,
      ...changes,
    }
    const chain = createChain(config)
    return {
      chain,
      put: (item: number) => send(chain, config, item, 0),
      get: () => deliver(chain, config),
      state: () => [advertisedWindow(chain, config), areClientsBlocked(chain, config), totalBuffered(chain)],
    }
  }

  test('fills from the network back to the writers', () => {
    const { chain, put, get, state } = createDriver({})
    expectTrace(chain.trail, [
      [get, -1, ''],
      [() => put(1), 'in', 'sends 1 1 1, toTcp 1 1, toOs 1 1 1'],
      [() => put(2), 'in', 'sends 2 1 1, toTcp 2 1, toOs 2 1 2, osSignals 2 1'],
      [() => put(3), 'in', 'sends 3 1 1, toTcp 3 1 1'],
      [() => put(4), 'in', 'sends 4 1 1, toTcp 4 1 2, tcpSignals 4 1'],
      [() => [put(5), state()], ['in', [0, false, 5]], 'sends 5 1 1'],
      [() => [put(6), state()], ['in', [0, true, 6]], 'sends 6 1 2, slowsDown 6 1'],
      [() => put(7), 'held', ''],
      [get, 1, 'leaves 1 1 1'],
      [get, 2, 'leaves 2 1, toTcp 2 2 2, toOs 2 2 2, speedsUp 2'],
      [() => [get(), get()], [3, 4], 'leaves 4 1, toOs 4 2 2, tcpEases 4'],
      [() => [get(), get()], [5, 6], 'leaves 6 1, osEases 6'],
    ])
    expect(chain).toMatchObject({ offered: 6, held: 1, delivered: 6 })
  })

  test('fills from the workers back to the network, and then loses items', () => {
    const { chain, put, get, state } = createDriver({ direction: 'inbound' })
    expectTrace(chain.trail, [
      [() => put(1), 'in', 'arrives 1 1 1, toTcp 1 1, toApplication 1 1 1'],
      [() => put(2), 'in', 'arrives 2 1 1, toTcp 2 1, toApplication 2 1 2, applicationSignals 2 1'],
      [() => [put(3), state()], ['in', [1, false, 3]], 'arrives 3 1 1, toTcp 3 1 1'],
      [() => [put(4), state()], ['in', [0, true, 4]], 'arrives 4 1 1, toTcp 4 1 2, window 4 1'],
      [() => [put(5), put(6)], ['in', 'in'], 'arrives 6 1 2, osSignals 6 1'],
      [() => put(7), 'lost', 'loses 7 2 2'],
      [() => [get(), get()], [1, 2], 'leaves 2 1, toTcp 2 2 2, toApplication 2 2 2, osEases 2'],
      [() => [get(), get()], [3, 4], 'leaves 4 1, toApplication 4 2 2, windowOpens 4'],
      [() => [get(), get()], [5, 6], 'leaves 6 1, applicationEases 6'],
    ])
    expect(chain).toMatchObject({ offered: 7, lost: 1 })
  })

  test('rejects a client over its limit with 429, and the others with 503 once the application is full', () => {
    const layers = { application: { capacity: 3, high: 3, low: 0 }, tcp: layer, os: layer }
    const { chain, put } = createDriver({ direction: 'inbound', sendsRejections: true, clientLimit: 2, layers })
    expectTrace(chain.trail, [
      [() => [put(1), put(3), put(5)], ['in', 'in', 'rejected'], 'arrives 5 1 1, tooMany 5 2 2, toTcp 5 1'],
      [() => [put(2), put(4)], ['in', 'rejected'], 'arrives 4 1 1, overloaded 4 3 3, toTcp 4 1'],
    ])
    expect(chain).toMatchObject({ offered: 5, tooMany: 1, overloaded: 1, rejections: { count: 1, statuses: [503] } })
  })

  test.each([
    [true, 1],
    [false, 2],
  ])('with propagation %s has %i items in a buffer that pushes back above 0', (propagates, items) => {
    const { chain, put } = createDriver({
      propagates,
      layers: { application: layer, tcp: layer, os: { ...layer, high: 0 } },
    })
    for (const item of [1, 2, 3]) put(item)
    expect(chain.buffers.os.fifo.size).toBe(items)
  })

  test.each([
    [1, true],
    [2, false],
  ])('with a low watermark of %i still pushes back at 1 item: %s', (low, isPushingBack) => {
    const { chain, put, get } = createDriver({ layers: { application: layer, tcp: layer, os: { ...layer, low } } })
    for (const operation of [() => put(1), () => put(2), get]) operation()
    expect(chain.buffers.os.backpressured).toBe(isPushingBack)
  })
})

test('a buffer’s low watermark is three quarters of its high one', () => {
  expect(createBufferConfig(100, 0.8)).toEqual({ capacity: 100, high: 80, low: 60 })
})
