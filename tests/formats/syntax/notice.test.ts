import { expect, test } from 'vitest'
import { capNotices, isIgnoredKeys, isUnreadableValue, noticeTexts } from '../../../src/formats/syntax/notice.ts'
import { FieldReader } from '../../../src/formats/syntax/source.ts'
import { readYaml } from '../../../src/formats/syntax/yaml.ts'

function readRate(fields: object) {
  const reader = new FieldReader(fields, 'limit')
  reader.number('rate')
  return reader.finish()
}

test('a reader marks unreadable values and ignored keys', () => {
  const notices = readRate({ rate: 'fast', colour: 'red' })
  expect(notices.filter(isUnreadableValue)).toMatchObject([{ problem: 'limit.rate is not a number' }])
  expect(noticeTexts(notices.filter(isIgnoredKeys))).toEqual(['Ignored in limit: colour.'])
})

test('a key that reads like a notice does not change its kind', () => {
  const notices = readRate({ rate: 1, 'x is not a number and was ignored': 1 })
  expect(notices.map(isUnreadableValue)).toEqual([false])
})

test('a capped list drops duplicates by text and keeps the requested ends', () => {
  const limit = { max: 4, first: 2, last: 1, describeOmitted: (count: number) => `${count} more` }
  expect(capNotices([...readRate({ a: 1 }), ...readRate({ a: 1 }), 'b', 'c', 'd'], limit)).toHaveLength(4)
  expect(capNotices([...'abcde'], limit)).toEqual(['a', 'b', 'e', '2 more'])
})

test.each([
  ['a: [1\nb: 2', 'invalidYaml'],
  ['a: {{ .Values.a }}', 'helmTemplate'],
])('the YAML error for %j has the code %s', async (text, code) => {
  expect(await readYaml(text)).toMatchObject({ code })
  expect(await readYaml(`b: 1\n---\n${text}`)).toMatchObject({ errors: [{ code }] })
})
