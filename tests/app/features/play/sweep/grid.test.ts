import { describe, expect, test } from 'vitest'
import { fractionalIndex, goalBoundaryPath } from '../../../../../src/app/features/play/sweep/grid.ts'

describe('the position of a value on a map axis', () => {
  test('is the index of its cell, or interpolated between two cells', () => {
    expect(fractionalIndex([0, 500, 1000], 500)).toBe(1)
    expect(fractionalIndex([0, 500, 1000], 250)).toBe(0.5)
  })

  test('is interpolated logarithmically if the values are positive', () => {
    expect(fractionalIndex([1, 4, 16], 2)).toBeCloseTo(0.5)
  })

  test('is clamped to the edge of the map', () => {
    expect(fractionalIndex([1, 10], 0.001)).toBe(-0.5)
    expect(fractionalIndex([1, 10], 1e6)).toBe(1.5)
  })
})

test('the boundary separates passing from failing neighbours and skips cells without a result', () => {
  expect(goalBoundaryPath([{ met: true }, { met: false }, { met: true }, {}], 2)).toBe('M0.5 -0.5v1')
  expect(goalBoundaryPath([{ met: true }, {}, { met: false }, {}], 2)).toBe('M0.5 -0.5h-1')
})
