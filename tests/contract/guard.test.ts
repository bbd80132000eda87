import { expect, test } from 'vitest'
import {
  countGuard,
  describeGuard,
  findNearest,
  formatCountdown,
  levelGuard,
  nearestGuards,
  timerGuard,
} from '../../src/contract/guard.ts'

test('a guard is full only if the engine’s own comparison holds', () => {
  expect(levelGuard('CPU 80%', 0.8, [0, 0.8], false).progress).toBeLessThan(1)
  expect(levelGuard('CPU 80%', 0.8, [0, 0.8], true).progress).toBe(1)
})

test.each([
  ['a falling level fills it', 40, 0.75],
  ['a level beyond its empty end leaves it empty', 120, 0],
  ['an unknown level leaves it empty', Number.NaN, 0],
])('%s', (_, level, progress) => {
  expect(levelGuard('', level, [100, 20], false).progress).toBe(progress)
})

test('a guard names what else it needs only once it is full', () => {
  expect([4, 5].map((count) => describeGuard(countGuard(count, 5, 'needs 10 calls')))).toEqual([
    '4 so far',
    'needs 10 calls',
  ])
})

test('a countdown shows 0 only at its end, and never more than its length', () => {
  expect([1, 0].map((left) => formatCountdown(left))).toEqual(['0.1 s', '0.0 s'])
  expect(formatCountdown(12_400, 12_500)).toBe('12 s')
})

test.each([
  ['timer', timerGuard(0, 10_000, 9000), timerGuard(8900, 9400, 9000)],
  ['count', countGuard(8, 10), countGuard(1, 2)],
])('a population shows the %s that fires first, not the fullest', (_, fullest, first) => {
  expect(nearestGuards([{ fires: fullest }, { fires: first }, { fires: fullest }])).toEqual({ fires: first })
})

test('a member that cannot reach a transition is never the nearest', () => {
  expect(findNearest([Number.NaN, Infinity], (distance) => distance)).toBeUndefined()
})
