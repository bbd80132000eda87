import { expect, test } from 'vitest'
import { getBareUnit, isCorrect, readAnswer } from '../../../src/course/model/calculation.ts'

const duration = { unit: 'ms' } as const
const rate = { unit: '/s' } as const
const calls = { unit: '', noun: 'calls' } as const
const factor = { unit: 'x' } as const

test.each([
  ['20', duration, 20_000],
  [' 20s ', duration, 20_000],
  ['0,5 min', duration, 30_000],
  ['1500 ms', duration, 1500],
  ['0.5', rate, 0.5],
  ['30 calls per minute', rate, 0.5],
  ['15', calls, 15],
  ['15 calls', calls, 15],
  ['2.5×', factor, 2.5],
  ['3 times', factor, 3],
  ['100', duration, 100_000],
])('“%s” is read as %j', (text, notation, value) => {
  expect(readAnswer(text, notation, [100_000, 0.5])).toEqual({ value })
})

test.each([
  ['', /^Enter a number/],
  ['soon', /not a number/],
  ['20 calls', /Use ms, s, min/],
  ['0.9', /from 1\ss to 1\smin\. The run cannot show 900\sms/],
  ['61', /cannot show/],
  ['-5', /cannot show/],
])('“%s” is no attempt, and the message says why', (text, message) => {
  expect(readAnswer(text, duration, [1000, 60_000])).toEqual({ message: expect.stringMatching(message) })
})

test('an answer may be rounded, but a safe value below the limit is not the limit', () => {
  expect([97, 98, 100, 102, 103].map((value) => isCorrect(value, 100))).toEqual([false, true, true, true, false])
})

test('the field names the unit of a bare number', () => {
  expect([duration, rate, calls, factor].map(getBareUnit)).toEqual(['s', '/s', 'calls', '×'])
})
