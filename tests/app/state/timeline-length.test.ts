import { expect, test } from 'vitest'
import { getTimelineLength } from '../../../src/app/state/session/timeline-length.ts'

test.each([
  [0, 20_000, 30_000],
  [29_000, 20_000, 60_000],
  [33_000, 20_000, 60_000],
  [61_000, 20_000, 120_000],
  [3_600_000, 20_000, 7_200_000],
])('a run of %i ms with a minimum of %i ms gets a timeline of %i ms', (end, min, total) => {
  expect(getTimelineLength(end, min)).toBe(total)
})
