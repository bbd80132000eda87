import { expect, test } from 'vitest'
import { listDifferences } from './differences.ts'

const INPUT = 'max_retries: 3\nwaitDuration: 5s\nrun'
const reading = (values: unknown, ...warnings: string[]) => ({ status: values ? 0 : 2, values, warnings })

test.each([
  ['equal values', { a: 1 }, { a: 1 }, []],
  ['a new value', { a: 1 }, { a: 1, b: 2 }, []],
  ['an input that is now accepted', undefined, { a: 1 }, []],
  ['a changed value', { a: 1, b: { c: 2 } }, { a: 1, b: { c: 3 } }, ['b.c=2 is now 3']],
  ['a lost value', { a: 1, b: 2 }, { a: 1 }, ['b=2 is now missing']],
  ['an input that is now rejected', { a: 1 }, undefined, ['It is now rejected: Why.']],
])('%s', (_, before, after, expected) => {
  expect(listDifferences(reading(before), reading(after, 'Why.'), INPUT).map(({ text }) => text)).toEqual(expected)
})

const LINE_3 = 'Line 3 of the design: Warning: “run” is left out.'

test.each([
  ['reworded', ['Ignored: max_retries.'], ['max_retries has no effect.'], []],
  ['merged', ['Ignored: max_retries.', 'Ignored: waitDuration.'], ['Ignored: max_retries, waitDuration.'], []],
  ['about fewer keys', ['Ignored: max_retries, waitDuration.'], ['Ignored: max_retries.'], [0]],
  ['replaced by one about something else', ['Left out: “run”.'], ['Ignored: max_retries.'], [0]],
  ['about the same line of a design', [LINE_3], ['Line 3 of the design: Warning: Which one?'], []],
  ['about another line of a design', [LINE_3], [LINE_3.replace('3', '4')], [0]],
  ['reworded without a subject', ['It was sorted.'], ['The points were sorted.'], []],
  ['dropped without a subject', ['It was sorted.', 'It has a gap.'], ['It was sorted.'], [1]],
])('a warning that is %s', (_, before, after, lost) => {
  expect(listDifferences(reading({}, ...before), reading({}, ...after), INPUT)).toEqual(
    lost.map((index) => ({ kind: 'warning', text: before[index] })),
  )
})
