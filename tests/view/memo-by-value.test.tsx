import { expect, test } from 'vitest'
import { isSameProp } from '../../src/view/memo-by-value.ts'

const props = (token: number) => ({ at: [1, NaN], badge: <b title="token">{token}</b> })

test('props that are built again with the same content are the same', () => {
  expect(isSameProp(props(105), props(105))).toBe(true)
})

test.each([
  ['the content of an element', props(105), props(106)],
  ['the type of an element', <b key="a" />, <i key="a" />],
  ['the key of an element', <b key="a" />, <b key="b" />],
  ['the name of a field', { tone: undefined }, { state: 'down' }],
  ['the length of an array', [1], [1, undefined]],
  ['a callback', { run: () => 1 }, { run: () => 1 }],
  ['a container that is not plain', new Set([1]), new Set([2])],
])('props differ by %s', (_, before, after) => expect(isSameProp(before, after)).toBe(false))
