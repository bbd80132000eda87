import type { Millis } from '../../../src/base/units.ts'
import { type BufferChain, bufferedCount } from '../../../src/engines/backpressure/chain/chain.ts'
import { type BufferLayer, type ChainConfig, layersOf } from '../../../src/engines/backpressure/chain/config.ts'
import type { BoundedQueue } from '../../../src/engines/backpressure/queue.ts'
import { arrivalTimeAt } from '../../../src/engines/backpressure/timed-queue.ts'
import { type Watermarks, watermarksFromRatios } from '../../../src/engines/backpressure/watermarks.ts'

/** Returns a buffer's occupancy from 0 to 1, or 0 if it is unbounded. */
export const bufferOccupancy = (chain: BufferChain, config: ChainConfig, layer: BufferLayer): number =>
  bufferedCount(chain, layer) / config.layers[layer].capacity

/** Returns when the last buffer's oldest item entered the chain, or NaN if that buffer is empty. */
export const oldestArrival = (chain: BufferChain, config: ChainConfig): Millis =>
  arrivalTimeAt(chain.buffers[layersOf(config.direction)[2]].fifo, 0)

/** Returns the number of queued items, excluding blocked ones. */
export const queueDepth = (queue: BoundedQueue): number => queue.fifo.size

/** Bands with thresholds at 60% and 80% of capacity. */
export const defaultBands = (capacity: number): Watermarks => ({
  rule: 'bands',
  ...watermarksFromRatios(capacity, 0.8, 0.6),
  hysteresis: false,
})
