import { describe, expect, test } from 'vitest'
import { netflixDefaults } from '../../../src/engines/backpressure/limit/config.ts'
import type { QueueConfig } from '../../../src/engines/backpressure/queue.ts'
import { defaultWatermarks } from '../../../src/engines/backpressure/watermarks.ts'
import { pressureExporters } from '../../../src/labs/backpressure/exporters/index.ts'
import type { QueueExportSettings } from '../../../src/labs/backpressure/exporters/settings.ts'
import { backpressure as coreBackpressure } from '../../../src/labs/backpressure/lab.ts'
import { defaultBands } from '../../engines/backpressure/readings.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const backpressure = await withTools(coreBackpressure)

const queue: QueueConfig = { ...defaultWatermarks(100), overflow: 'reject', target: 5, interval: 100, holdBack: 0 }

const base: QueueExportSettings = {
  queue,
  credit: { prefetch: 8, refill: 0.75 },
  limit: netflixDefaults('gradient2'),
  consumers: 1,
  serviceTime: 10,
}

const textOf = (key: string, numbers: Partial<QueueExportSettings> = {}): string => {
  const target = pressureExporters.find((one) => one.key === key)
  if (!target) throw new Error(`no export ${key}`)
  return target.text({ ...base, ...numbers })
}

interface Stream {
  readonly queue: { readonly writableLength: number }
  send(item: number): Promise<void>
}

/** Runs the exported code. `finish` completes the item being processed. */
async function simulate(text: string): Promise<Stream & { finish(): Promise<void> }> {
  const module = (await import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(text)}`)) as {
    createQueue(work: () => Promise<void>): Stream
  }
  const ends: (() => void)[] = []
  const stream = module.createQueue(() => new Promise((end) => ends.push(end)))
  return {
    queue: stream.queue,
    send: (item) => stream.send(item),
    async finish() {
      ends.shift()?.()
      await new Promise(setImmediate)
    },
  }
}

describe('running the exported Node stream', () => {
  const small = { ...queue, ...defaultWatermarks(5) }

  test('pauses the producer from the watermark until drained, and rejects when full', async () => {
    const { queue: stream, send, finish } = await simulate(textOf('node', { queue: small }))
    for (let item = 0; item < 4; item += 1) await send(item)
    let goesOn = false
    const waits = send(4).then(() => {
      goesOn = true
    })
    await expect(send(5)).rejects.toThrow('queue full')
    expect(stream.writableLength).toBe(5)
    for (let left = 5; left > 0; left -= 1) {
      expect(goesOn).toBe(false)
      await finish()
    }
    await waits
    expect(goesOn).toBe(true)
  })

  test('blocks the producer under the block policy', async () => {
    const text = textOf('node', { queue: { ...small, overflow: 'block' } })
    const { queue: stream, send, finish } = await simulate(text)
    const sent = [0, 1, 2, 3, 4, 5].map((item) => send(item))
    expect(stream.writableLength).toBe(5)
    for (let left = 6; left > 0; left -= 1) await finish()
    await Promise.all(sent.slice(0, 5))
    await finish()
    await sent[5]
    expect(stream.writableLength).toBe(0)
  })

  test('lists unsupported settings', () => {
    expect(textOf('node')).toContain('// There is no low watermark')
    expect(textOf('node', { consumers: 3 })).toContain('// A stream processes one item at a time, so 3')
  })
})

test('Reactive Streams: requests initial credit and replenishes it', () => {
  const text = textOf('reactiveStreams')
  expect(text).toContain('request(8);')
  expect(text).toContain('if (++used < 6) return;')
  expect(text).toContain('.onBackpressureBuffer(100, item -> lost.increment(), BufferOverflowStrategy.DROP_LATEST)')
  expect(textOf('reactiveStreams', { consumers: 4 })).toContain('.limitRate(8, 6)\n    .flatMap(item -> work(item), 4)')
  expect(text).toContain('the subscriber below')
  expect(textOf('reactiveStreams', { consumers: 4 })).not.toContain('the subscriber below')
  expect(textOf('reactiveStreams', { queue: { ...queue, overflow: 'block' } })).not.toContain('onBackpressureBuffer')
})

test('Netty: exports strict high and low watermarks', () => {
  expect(textOf('netty')).toContain('new WriteBufferWaterMark(60 * ITEM_BYTES, 80 * ITEM_BYTES)')
  const single = textOf('netty', { queue: { ...queue, hysteresis: false } })
  expect(single).toContain('new WriteBufferWaterMark(80 * ITEM_BYTES, 80 * ITEM_BYTES)')
  expect(single).toContain('Netty requires low ≤ high')
  expect(textOf('netty')).toContain('At 100 items the caller must reject new ones.')
})

test('Envoy overload: exports heap thresholds and the pending request limit', () => {
  const text = textOf('envoyOverload')
  expect(text).toContain('value: 0.81')
  expect(text).toContain('value: 0.95\n')
  expect(text).toContain('max_connections: 1 ')
  expect(text).toContain('max_pending_requests: 100\n      max_requests: 1 ')
  expect(textOf('envoyOverload', { queue: { ...queue, ...defaultBands(100) } })).toContain('max_pending_requests: 81')
})

test('Envoy adaptive: exports bounds and tolerance', () => {
  const text = textOf('envoyAdaptive')
  expect(text).toContain('max_concurrency_limit: 200')
  expect(text).toContain('min_concurrency: 20')
  expect(text).toMatch(/buffer:.*\n {8}value: 50\n/)
})

test('Linux tc: exports CoDel settings or a FIFO limit', () => {
  const codel = { ...queue, overflow: 'codel' } as const
  expect(textOf('trafficControl', { queue: codel })).toContain('codel limit 100 target 5ms interval 100ms noecn')
  expect(textOf('trafficControl', { queue: { ...codel, target: 2.5 } })).toContain('target 2500us')
  expect(textOf('trafficControl')).toContain('root pfifo limit 100')
  expect(textOf('trafficControl', { queue: { ...queue, overflow: 'dropOldest' } })).toContain(
    'pfifo_head_drop limit 100',
  )
})

test.each([
  ['node', { overflow: 'dropOldest' }, 'overflow policy'],
  ['envoyOverload', { overflow: 'dropOldest' }, 'overflow policy'],
  ['envoyAdaptive', { limiter: 'vegas' }, 'Vegas'],
  ['trafficControl', { reaction: 'credit' }, 'producer strategy'],
])('%s cannot express %o', (key, set, subject) => {
  expect(exporterOf(backpressure)(key, { reaction: 'ignore', ...set }).limitations).toEqual([
    expect.stringContaining(subject),
  ])
})
