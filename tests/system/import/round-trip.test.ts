import { expect, test } from 'vitest'
import { sampleOf } from '../../sample.ts'
import { MAX_GAP, makeRoundTrip } from './round-trip.ts'

// In system 2096, two operations share a name, and their place among the caller's calls tells them apart.
test.each([...sampleOf([1, 2, 20], 1), 2096])(
  'random system %i and the import of its traces fail alike when a service crashes',
  async (seed) => {
    const { outcomes } = await makeRoundTrip(seed)
    expect(outcomes).toContainEqual({ crashed: 's0', original: 1, imported: 1 })
    expect(outcomes.filter(({ imported, original }) => !(Math.abs(imported - original) <= MAX_GAP))).toEqual([])
  },
)
