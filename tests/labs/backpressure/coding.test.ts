import { expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { codeScenario } from '../../../src/course/model/task-run.ts'
import { itemAt } from '../../../src/engines/backpressure/timed-queue.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { codingTask } from '../../../src/labs/backpressure/course/coding.ts'
import { backpressure } from '../../../src/labs/backpressure/lab.ts'
import { type PressureWorld, totalLost } from '../../../src/labs/backpressure/model/world.ts'
import { answers } from '../../tasks/code/answers/backpressure.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

const { alternative, lazy } = answers

const newestFirst = ['this.head++', '--this.tail'] as const

await describeCodingTask(backpressure, {
  answers,
  bugs: {
    'it is a stack': { replace: newestFirst, rule: 'order' },
    'every item is rejected': { replace: ['if (this.size >= this.c.capacity) ', ''], rule: 'order' },
    'it holds one item too many': { replace: ['>= this.c.capacity', '> this.c.capacity'], rule: 'bound' },
    'it stores the last item but returns false': {
      replace: ['return true', 'return this.size < this.c.capacity'],
      rule: 'bound',
      says: /^offer\(\d+\) returned false\. Expected true/,
    },
    'it stores an item that it rejects': {
      replace: ['return false', '{ this.slots[this.tail++] = item; return false }'],
      rule: 'bound',
      says: /^offer.*does not store the items that it rejects/,
    },
    'it rejects during backpressure': { replace: ['this.size >= this.c.capacity', 'this.paused'], rule: 'bound' },
    'backpressure never starts': { replace: ['paused = true', 'paused = false'], rule: 'high' },
    'it starts at the low watermark': { replace: ['this.c.highWatermark', 'this.c.lowWatermark'], rule: 'high' },
    'it starts exactly at the high watermark': {
      replace: ['> this.c.highWatermark', '>= this.c.highWatermark'],
      rule: 'high',
      says: /holds 7 items, which is the high watermark/,
    },
    'it ends only when the queue is empty': { replace: ['this.c.lowWatermark', '0'], rule: 'low' },
    'it ends exactly at the low watermark': {
      replace: ['< this.c.lowWatermark', '<= this.c.lowWatermark'],
      rule: 'low',
      says: /holds 3 items, which is the low watermark/,
    },
    'it never ends if the low watermark is 0': {
      replace: [' || !this.size', ''],
      rule: 'empty',
      says: /holds 0 items/,
    },
    'it has one threshold': {
      replace: ['this.c.lowWatermark', 'this.c.highWatermark'],
      rule: 'hysteresis',
      says: /The queue holds 6 items, between the watermarks 3 and 7, and backpressure was on/,
    },
    'a full queue is not reported': { replace: ["return 'rejecting'", "return 'pressuring'"], rule: 'full' },
    'a watermark is a constant': { replace: ['this.c.highWatermark', '7'], rule: 'traffic' },
  },
})

function runQueue(design: string, time: number, acts: readonly PlannedAct[]): PressureWorld {
  const run = startRun(
    backpressure,
    codeScenario(backpressure, { preset: 'slow-consumer', keepActs: false, acts }, { design }),
  )
  run.advance({ time, event: Infinity })
  expect(run.halted).toBeUndefined()
  return run.world as PressureWorld
}

const slow = { at: 0, do: 'slow' }

test('correct code signals like the built-in queue', () => {
  const { designSlot } = runQueue(lazy, 10_000, [slow, { at: 5000, do: 'defy' }])
  expect(designSlot?.tally['signals']).toBeGreaterThan(2)
  expect(designSlot?.difference).toBeUndefined()
})

test('a queue without a bound grows past its capacity, also after a setting changes', () => {
  const { queue, totals } = runQueue(String(codingTask.starter['design']), 10_000, [slow, { at: 9900, do: 'heal' }])
  expect(queue.fifo.size).toBeGreaterThan(200)
  expect(totalLost(totals)).toBe(0)
})

test('the consumer gets the item that the code chooses', () => {
  const acts = [
    { at: 0, do: 'stop' },
    { at: 500, do: 'heal' },
  ]
  const oldestAt = (design: string, time: number) => itemAt(runQueue(design, time, acts).queue.fifo, 0)
  expect(oldestAt(alternative.replace(...newestFirst), 600)).toBe(oldestAt(alternative, 499))
  expect(oldestAt(alternative, 600)).toBeGreaterThan(oldestAt(alternative, 499))
})

const ringBuffer = `export class BoundedQueue {
  head = 0
  size = 0
  constructor(config) { this.slots = new Array(config.capacity) }
  get state() { return this.size === this.slots.length ? 'rejecting' : 'accepting' }
  offer(item) {
    if (this.size === this.slots.length) return false
    this.slots[(this.head + this.size++) % this.slots.length] = item
    return true
  }
  take() {
    if (this.size === 0) return undefined
    this.size -= 1
    return this.slots[this.head++ % this.slots.length]
  }
}`

test.each([150, 20])('a ring buffer keeps its items in order when the capacity changes to %i', (capacity) => {
  const acts = [slow, { at: 5000, set: { capacity } }]
  const itemsAt = (time: number) => {
    const { fifo } = runQueue(ringBuffer, time, acts).queue
    return Array.from({ length: fifo.size }, (_, index) => itemAt(fifo, index))
  }
  const before = itemsAt(4999)
  const after = itemsAt(5500)
  expect(before.length).toBeGreaterThan(60)
  expect(after.slice(0, 20)).toEqual(before.slice(before.indexOf(after[0]!)).slice(0, 20))
  expect(itemsAt(12_000).length).toBeLessThanOrEqual(capacity)
})
