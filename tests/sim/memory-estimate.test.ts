import { expect, test } from 'vitest'
import { estimateBytes } from '../../src/sim/memory-estimate.ts'
import { SeekableRun } from '../../src/sim/seekable-run.ts'

test('typed arrays count their bytes, and objects add overhead', () => {
  expect(estimateBytes(new Float64Array(1000))).toBe(8000)
  expect(estimateBytes({ a: new Uint8Array(500), b: [1, 2, 3] })).toBeGreaterThan(500)
})

test('a long array is estimated from a sample', () => {
  const call = { at: 1, from: 2, answered: false }
  const few = estimateBytes(Array.from({ length: 50 }, () => call))
  const many = estimateBytes(Array.from({ length: 500_000 }, () => call))
  expect(many / few).toBeCloseTo(10_000, -3)
})

test('checkpoints of a large world are fewer, so that together they stay within 64 MB, and seeks still arrive', () => {
  const model = {
    streams: [] as const,
    start(ctx: { after(delay: number, event: string): void }) {
      ctx.after(1, 'tick')
      return { ticks: 0, ballast: new Uint8Array(8 * 1024 * 1024) }
    },
    handle(world: { ticks: number }, event: string, ctx: { after(delay: number, event: string): void }) {
      world.ticks += 1
      ctx.after(1, event)
    },
  }
  const timeline = new SeekableRun({ model, params: {}, seed: 1, parts: 0 }, [])
  timeline.seek({ time: 200_000, event: Infinity })
  expect(timeline.checkpoints).toBeLessThanOrEqual(8)
  expect(timeline.checkpoints).toBeGreaterThanOrEqual(4)
  timeline.seek({ time: 77_777, event: Infinity })
  expect(timeline.simulation.world.ticks).toBe(77_777)
})
