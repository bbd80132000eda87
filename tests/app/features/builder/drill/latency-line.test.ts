import { expect, test } from 'vitest'
import { traceLatency } from '../../../../../src/app/features/builder/drill/latency-line.ts'

const trace = (...latencies: readonly number[]) => traceLatency([0, 500, 1000, 1500], latencies, { from: 0, to: 1000 })

test('a rise fills its row, even if it lasts for most of the run', () => {
  expect(trace(10, 100, 100)).toBe('M0.000 0.90h0L0.500 0.00L1.000 0.00')
})

test('noise stays near the bottom, and a sample out of view does not set the scale', () => {
  expect(trace(10, 12, 10, 5000)).toBe('M0.000 0.75h0L0.500 0.70L1.000 0.75')
})

test('a period without a success is a gap', () => {
  expect(trace(10, NaN, 10)).toBe('M0.000 0.75h0M1.000 0.75h0')
})
