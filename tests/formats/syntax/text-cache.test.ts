import { expect, test } from 'vitest'
import { TextCache } from '../../../src/formats/syntax/text-cache.ts'
import { readYaml } from '../../../src/formats/syntax/yaml.ts'

test('a text is computed once, until the cache is full', () => {
  const cache = new TextCache<object>(3)
  const get = (text: string): object => cache.get(text, () => ({}))
  const first = get('ab')
  expect(get('ab')).toBe(first)
  get('cd')
  get('ef')
  expect(get('ab')).not.toBe(first)
})

test('a YAML document that is read again gets its own values and its own line', async () => {
  const [first, second] = await Promise.all([readYaml('a: [1]'), readYaml('a: [1]')])
  expect(first).toEqual(second)
  expect('documents' in first && first.documents[0]).not.toBe('documents' in second && second.documents[0])
  expect(await readYaml(`${'---\na: 1\na: 2\n'.repeat(2)}---\nb: 1`)).toMatchObject({
    errors: [{ failed: expect.stringContaining('Line 3') }, { failed: expect.stringContaining('Line 6') }],
  })
})
