import { describe, expect, test } from 'vitest'
import {
  advertisedWindow,
  areClientsBlocked,
  type BufferChain,
  bufferedCount,
  createChain,
  totalBuffered,
} from '../../../src/engines/backpressure/chain/chain.ts'
import {
  type ChainConfig,
  type ChainDirection,
  createBufferConfig,
  defaultHighWatermarks,
} from '../../../src/engines/backpressure/chain/config.ts'
import { deliver, send } from '../../../src/engines/backpressure/chain/transfer.ts'
import { bufferOccupancy, oldestArrival } from './readings.ts'

const config = (direction: ChainDirection, more: Partial<ChainConfig> = {}): ChainConfig => ({
  direction,
  layers: {
    application: createBufferConfig(100, defaultHighWatermarks.application),
    tcp: createBufferConfig(100, defaultHighWatermarks.tcp),
    os: createBufferConfig(100, defaultHighWatermarks.os),
  },
  clients: 4,
  clientLimit: 1000,
  sendsRejections: true,
  propagates: true,
  ...more,
})

const edges = ({ trail }: BufferChain): string[] => trail.edges.slice(0, trail.count)

function sendMany(chain: BufferChain, of: ChainConfig, count: number): Record<string, number> {
  const notices: Record<string, number> = {}
  for (let item = 0; item < count; item += 1) {
    const entered = send(chain, of, item, item)
    notices[entered] = (notices[entered] ?? 0) + 1
  }
  return notices
}

const fills = (chain: BufferChain, of: ChainConfig): readonly number[] => [
  bufferOccupancy(chain, of, 'application'),
  bufferOccupancy(chain, of, 'tcp'),
  bufferOccupancy(chain, of, 'os'),
]

describe('outbound with a stalled network', () => {
  test('fills the OS, TCP and application buffers to their watermarks in order, then returns 503', () => {
    const of = config('outbound')
    const chain = createChain(of)
    const seen: string[] = []
    for (let item = 0; item < 300; item += 1) {
      send(chain, of, item, 0)
      seen.push(...edges(chain).filter((edge) => ['osSignals', 'tcpSignals', 'slowsDown'].includes(edge)))
    }
    expect(seen).toEqual(['osSignals', 'tcpSignals', 'slowsDown'])
    expect(fills(chain, of).map((fill) => Math.floor(fill * 100))).toEqual([71, 86, 96])
    expect(chain).toMatchObject({ offered: 300, overloaded: 300 - 71 - 86 - 96, tooMany: 0, lost: 0 })
    expect(areClientsBlocked(chain, of)).toBe(true)
  })

  test('an unbounded OS buffer never applies backpressure', () => {
    const base = config('outbound')
    const of = { ...base, layers: { ...base.layers, os: createBufferConfig(Infinity, 0.95) } }
    const chain = createChain(of)
    expect(sendMany(chain, of, 5000)).toEqual({ in: 5000 })
    expect(bufferedCount(chain, 'os')).toBe(5000)
    expect([areClientsBlocked(chain, of), bufferOccupancy(chain, of, 'os')]).toEqual([false, 0])
  })

  test('returns 429 to a client at its limit while accepting other clients', () => {
    const of = config('outbound', { clientLimit: 5 })
    const chain = createChain(of)
    for (let i = 0; i < 96 + 86 + 5; i += 1) send(chain, of, i * 4, 0)
    expect(send(chain, of, 4000, 0)).toBe('rejected')
    expect(chain.rejections).toMatchObject({ count: 1, items: [4000], statuses: [429] })
    expect(send(chain, of, 4001, 0)).toBe('in')
  })

  test('blocks the writer when error responses are disabled', () => {
    const of = config('outbound', { sendsRejections: false, propagates: false })
    const chain = createChain(of)
    expect(sendMany(chain, of, 310)).toEqual({ in: 300, held: 10 })
    expect(chain).toMatchObject({ offered: 300, held: 10 })
  })

  test('resumes TCP and then the application once the OS buffer is below its low watermark', () => {
    const of = config('outbound')
    const chain = createChain(of)
    sendMany(chain, of, 300)
    const before = { ...chain, os: bufferedCount(chain, 'os') }
    while (!edges(chain).includes('toOs')) deliver(chain, of)
    expect(before.os - chain.delivered).toBeLessThan(71)
    expect(bufferedCount(chain, 'os')).toBe(96)
    while (areClientsBlocked(chain, of)) deliver(chain, of)
    expect(edges(chain)).toContain('speedsUp')
    expect(bufferedCount(chain, 'application')).toBeLessThan(53)
  })
})

describe('inbound with stalled workers', () => {
  test('paused reads close the TCP window, then the OS buffer overflows', () => {
    const of = config('inbound', { sendsRejections: false })
    const chain = createChain(of)
    const seen: string[] = []
    for (let item = 0; item < 300; item += 1) {
      send(chain, of, item, 0)
      seen.push(...edges(chain).filter((edge) => ['applicationSignals', 'window', 'osSignals', 'loses'].includes(edge)))
    }
    expect(seen.slice(0, 4)).toEqual(['applicationSignals', 'window', 'osSignals', 'loses'])
    expect([advertisedWindow(chain, of), areClientsBlocked(chain, of)]).toEqual([0, true])
    expect(chain).toMatchObject({ offered: 300, lost: 300 - 71 - 86 - 100 })
  })

  test('clients that obey the window lose nothing', () => {
    const of = config('inbound', { sendsRejections: false })
    const chain = createChain(of)
    for (let item = 0; item < 1000; item += 1) {
      if (advertisedWindow(chain, of) > 0) send(chain, of, item, 0)
      if (item % 3 === 0) deliver(chain, of)
    }
    expect(chain.lost).toBe(0)
    expect(bufferedCount(chain, 'os')).toBe(0)
  })

  test('an application that returns 503 keeps reading, so the window stays open', () => {
    const of = config('inbound')
    const chain = createChain(of)
    expect(sendMany(chain, of, 300)).toEqual({ in: 71, rejected: 229 })
    expect([advertisedWindow(chain, of), chain.overloaded]).toEqual([100, 229])
  })
})

test('the window reopens below the TCP low watermark', () => {
  const of = config('inbound', { sendsRejections: false })
  const chain = createChain(of)
  sendMany(chain, of, 160)
  expect(advertisedWindow(chain, of)).toBe(0)
  while (!edges(chain).includes('windowOpens')) deliver(chain, of)
  expect(bufferedCount(chain, 'tcp')).toBeLessThan(64)
  expect(advertisedWindow(chain, of)).toBe(100 - bufferedCount(chain, 'tcp'))
})

test('items leave in FIFO order and retain their arrival times', () => {
  const of = config('outbound')
  const chain = createChain(of)
  sendMany(chain, of, 200)
  expect(oldestArrival(chain, of)).toBe(0)
  expect([deliver(chain, of), deliver(chain, of)]).toEqual([0, 1])
  expect(oldestArrival(chain, of)).toBe(2)
  while (totalBuffered(chain) > 0) deliver(chain, of)
  expect(deliver(chain, of)).toBe(-1)
  expect([...chain.perClient]).toEqual([0, 0, 0, 0])
})
