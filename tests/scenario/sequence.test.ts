import { expect, test } from 'vitest'
import { parseDisplayOptions, withDisplayOptions } from '../../src/scenario/sharing/bookmark.ts'
import { parseLink } from '../../src/scenario/sharing/link-text.ts'
import { MAX_BOOKMARKS } from '../../src/scenario/sharing/sequence.ts'
import {
  encodeSequenceLink,
  parseSequence,
  readSequenceFile,
  readSequenceLink,
  serializeSequenceFile,
} from '../../src/scenario/sharing/sequence-codec.ts'

const moments = ['Größe & “Zeit”?', '合意 #2 🙂', 'Who has not heard the news yet, and why not?'].map(
  (caption, index) => ({
    link: `/gossip?at=${index}`,
    title: 'Gossip',
    caption,
    speed: 0.5,
  }),
)
const sequence = { title: 'Week 3', moments }

test('a sequence with any Unicode text round-trips through a link and a file', () => {
  expect(readSequenceLink(`#${encodeSequenceLink(sequence)}&moment=2`)).toEqual({ sequence, errors: [] })
  expect(readSequenceFile(serializeSequenceFile(sequence))).toEqual({ sequence, errors: [] })
})

test('a truncated link preserves its first bookmarks and reports the truncation', () => {
  const link = encodeSequenceLink(sequence)
  expect(readSequenceLink(link.slice(0, -20))?.sequence.moments).toHaveLength(2)
  for (let length = 0; length < link.length - 2; length += 7) {
    const read = readSequenceLink(link.slice(0, length))
    if (!read) continue
    expect(read.sequence.moments).toEqual(moments.slice(0, read.sequence.moments.length))
    expect(read.errors).toContain('The end of the link is missing.')
  }
})

test('damaged and excess bookmarks are skipped and reported', () => {
  expect(parseSequence({ ...sequence, moments: [null, ...moments] })).toEqual({
    sequence,
    errors: ['Bookmark 1 is damaged and was skipped.'],
  })
  const many = parseSequence({ title: '', moments: Array.from({ length: MAX_BOOKMARKS + 1 }, () => moments[0]) })
  expect(many).toMatchObject({ sequence: { moments: { length: MAX_BOOKMARKS } }, errors: { length: 1 } })
})

test.each(['', 'null', '[]', '{"setpointSequence":1}', JSON.stringify(sequence)])(
  'other files are refused: %#',
  (text) => {
    expect(readSequenceFile(text)).toBeUndefined()
  },
)

test.each(['/gossip/rumor', '/gossip/rumor?s=1&at=500&end'])(
  'display options round-trip through %s without changing the run',
  (link) => {
    const state = { say: '100% & more? #1 + “x”', picture: 'merge', speed: 0.5 }
    expect(parseDisplayOptions(withDisplayOptions(link, state))).toEqual(state)
    expect(parseLink(withDisplayOptions(link, state))).toEqual(parseLink(link))
  },
)

test('a damaged title does not block the bookmarks', () => {
  expect(parseSequence({ title: null, moments })).toEqual({
    sequence: { title: 'Untitled sequence', moments },
    errors: ['The title is damaged and was replaced.'],
  })
})
