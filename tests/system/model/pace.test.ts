import { expect, test } from 'vitest'
import { createPace, readRate, samplePace } from '../../../src/system/model/pace.ts'

const repeat = (times: number, ...counts: number[]): number[] => Array.from({ length: times }, () => counts).flat()
const EVERY_FOURTH = repeat(40, 0, 0, 0, 1)

test.each([
  ['no event yet', [0, 0], 0],
  ['one event in four seconds', EVERY_FOURTH, 0.25],
  ['a pause of fewer than six gaps', [...EVERY_FOURTH, ...repeat(23, 0)], 0.25],
  ['a pause of six gaps', [...EVERY_FOURTH, ...repeat(24, 0)], 0],
  ['one event in every second', repeat(9, 1), 1],
  ['a busy stream', [100, 90, 95], 95],
  ['a busy stream that has just stopped', [100, 90, 0], 0],
  ['a busy stream after an outage', [100, ...repeat(30, 0), 80], 80],
  ['a slow stream that becomes busy', [...EVERY_FOURTH, 5], 5],
  ['a slow stream with a chance cluster', [...EVERY_FOURTH, 4], 1 / 3.5],
])('the rate of %s', (_, counts, rate) => {
  const pace = createPace()
  for (const count of counts) samplePace(pace, count)
  expect(readRate(pace, counts.at(-1))).toBeCloseTo(rate, 6)
})
