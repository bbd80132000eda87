import { coordinate, exactEstimate, type Theory } from '../../contract/theory.ts'
import { jainIndex } from '../../engines/backpressure/fairness.ts'
import { offer, take } from '../../engines/backpressure/operations.ts'
import {
  adjustRate,
  createProducer,
  type Producer,
  type ProducerConfig,
  receiveSignal,
} from '../../engines/backpressure/producer.ts'
import { createQueue, type QueueConfig } from '../../engines/backpressure/queue.ts'
import { defaultWatermarks } from '../../engines/backpressure/watermarks.ts'
import { power } from '../../sim/exact.ts'

type Coordinates = Readonly<Record<string, number>>

const CAPACITY = 100

const halving: ProducerConfig = {
  reaction: 'aimd',
  pausesAt: 'yellow',
  addedDelay: 0,
  increase: 1,
  decrease: 0.5,
  round: 1,
  minRate: 0.001,
}

/** Simulates two AIMD producers that get a congestion signal one step after their total exceeds the capacity. */
function twoProducers(at: Coordinates): { readonly producers: readonly [Producer, Producer]; step(): void } {
  const producers = [createProducer(coordinate(at, 'first')), createProducer(coordinate(at, 'second'))] as const
  let now = 0
  return {
    producers,
    step() {
      now += 1
      const over = producers[0].rate + producers[1].rate > CAPACITY
      for (const producer of producers) {
        receiveSignal(producer, halving, over ? 'red' : 'green', now, now)
        if (!over) adjustRate(producer, halving, Infinity, now)
      }
    },
  }
}

function differenceAfter(at: Coordinates): number {
  const { producers, step } = twoProducers(at)
  const decreases = Math.round(coordinate(at, 'decreases'))
  while (producers[0].decreases < decreases) step()
  return Math.abs(producers[0].rate - producers[1].rate)
}

const difference: Theory = {
  key: 'aimdDifference',
  title: 'AIMD: each decrease halves the rate difference',
  law: '|x − y| after n decreases = |x₀ − y₀| ÷ 2ⁿ, if each step adds 1 to both rates, or halves them when x + y > 100',
  source: 'Chiu and Jain, Analysis of the Increase and Decrease Algorithms for Congestion Avoidance, 1989',
  pitfall:
    'Additive decrease preserves the difference and multiplicative increase preserves the ratio, so neither ' +
    'improves fairness.',
  x: { name: 'decreases', label: 'Decreases n', min: 0, max: 8, whole: true },
  y: { label: 'Difference of the two rates' },
  curves: [
    { first: 10, second: 80 },
    { first: 1, second: 50 },
  ],
  expected: (at) =>
    Math.abs(coordinate(at, 'first') - coordinate(at, 'second')) * power(0.5, coordinate(at, 'decreases')),
  measure: (at) => exactEstimate(differenceAfter(at)),
  replications: 1,
  rows: [35, 17.5, 8.75, 4.375].map((printed, i) => ({
    at: { first: 10, second: 80, decreases: i + 1 },
    printed,
    absolute: 1e-9,
  })),
}

/** Computes the expected fairness index directly from the AIMD rule, without the engine. */
function expectedIndex(at: Coordinates): number {
  let x = coordinate(at, 'first')
  let y = coordinate(at, 'second')
  for (let step = 0; step < Math.round(coordinate(at, 'steps')); step += 1) {
    const over = x + y > CAPACITY
    x = over ? x / 2 : x + 1
    y = over ? y / 2 : y + 1
  }
  return ((x + y) * (x + y)) / (2 * (x * x + y * y))
}

const fairness: Theory = {
  key: 'aimdFairness',
  title: 'AIMD converges to fair shares',
  law: 'Jain’s index (Σx)² ÷ (n Σx²), where each step adds 1 to both rates, or halves them when x + y > 100',
  source: 'Chiu and Jain 1989; Jain, Chiu, Hawe, A Quantitative Measure of Fairness, 1984',
  pitfall: 'This assumes that all senders get the same feedback at the same time. Unequal delays give unequal shares.',
  x: { name: 'steps', label: 'Steps', min: 0, max: 120, whole: true },
  y: { label: 'Jain’s index' },
  curves: [
    { first: 1, second: 50 },
    { first: 10, second: 80 },
  ],
  expected: expectedIndex,
  measure(at) {
    const { producers, step } = twoProducers(at)
    for (let i = 0; i < Math.round(coordinate(at, 'steps')); i += 1) step()
    return exactEstimate(jainIndex(producers.map(({ rate }) => rate)))
  },
  replications: 1,
  rows: [11, 51, 101].map((steps) => ({ at: { first: 1, second: 50, steps }, absolute: 1e-9 })),
}

const shares: Theory = {
  key: 'jainShare',
  title: 'Jain’s index when some producers are starved',
  law: 'k ÷ n, when k of n have equal shares and the rest nothing',
  source: 'Jain, Chiu, Hawe, A Quantitative Measure of Fairness, 1984',
  pitfall: 'The index ignores scale: equally low throughput scores as well as equally high throughput.',
  x: { name: 'k', label: 'Producers k that are not starved', min: 1, max: 10, whole: true },
  y: { label: 'Jain’s index' },
  curves: [{ n: 10 }],
  expected: (at) => coordinate(at, 'k') / coordinate(at, 'n'),
  measure: (at) =>
    exactEstimate(
      jainIndex(Array.from({ length: coordinate(at, 'n') }, (_, i) => (i < Math.round(coordinate(at, 'k')) ? 7 : 0))),
    ),
  replications: 1,
  rows: [{ at: { n: 10, k: 3 }, printed: 0.3, absolute: 1e-9 }],
}

/** Dequeue interval in milliseconds, which bounds the error in measured drop times. */
const DEQUEUE_INTERVAL = 0.02

/** Measures the time from CoDel's first drop to the nth further drop in a standing queue. */
function dropAfterFirst(at: Coordinates): number {
  const interval = coordinate(at, 'interval')
  const count = Math.round(coordinate(at, 'n')) + 1
  const config: QueueConfig = { ...defaultWatermarks(1_000_000), overflow: 'codel', target: 5, interval, holdBack: 0 }
  const queue = createQueue(0)
  const needed = (interval * (2 + 2 * Math.sqrt(count))) / DEQUEUE_INTERVAL
  for (let item = 0; item < needed; item += 1) offer(queue, config, item, 0)
  let first = 0
  let now = 10
  for (let i = 1; ; i += 1) {
    now = 10 + i * DEQUEUE_INTERVAL
    take(queue, config, now)
    if (queue.lost > 0 && first === 0) first = now
    if (queue.lost >= count) return now - first
  }
}

const controlLaw: Theory = {
  key: 'codel',
  title: 'CoDel’s drop rate increases over time',
  law: 'tₙ = Σ interval ÷ √k for k = 1 … n: the nth drop after the first, while waits stay above the target',
  source: 'RFC 8289, Controlled Delay Active Queue Management, 2018',
  pitfall:
    'The drop rate grows only with the square root of the count, so CoDel is slow to control unresponsive senders.',
  x: { name: 'n', label: 'Drops after the first n', min: 1, max: 20, whole: true },
  y: { label: 'Time since the first drop, ms' },
  curves: [{ interval: 100 }, { interval: 50 }],
  expected(at) {
    const n = Math.round(coordinate(at, 'n'))
    let sum = 0
    for (let k = 1; k <= n; k += 1) sum += coordinate(at, 'interval') / Math.sqrt(k)
    return sum
  },
  measure: (at) => exactEstimate(dropAfterFirst(at)),
  replications: 1,
  rows: [
    ...[100, 170.7, 228.4, 278.4, 323.2].map((printed, i) => ({
      at: { interval: 100, n: i + 1 },
      printed,
      absolute: 0.1,
    })),
    { at: { interval: 100, n: 10 }, absolute: 0.1 },
    { at: { interval: 100, n: 16 }, absolute: 0.1 },
  ],
}

/** AIMD, Jain's index, and the control law of RFC 8289. */
export const flowControlTheory: readonly Theory[] = [difference, fairness, shares, controlLaw]
