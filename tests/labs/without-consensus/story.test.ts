import { expect, test } from 'vitest'
import { tellLink } from '../../explain/ask-beats.ts'

test.each([
  ['shared=likes&acts=3000:cut', 'The shops are split.'],
  ['acts=3000:crash', 'A shop is closed.'],
])('a fault that has done no harm so far is the outcome of %s', async (query, title) => {
  const { beats } = await tellLink(`#/without-consensus/play?${query}&at=6000`)
  expect(beats.at(-1)).toMatchObject({ title, tone: 'caution' })
})
