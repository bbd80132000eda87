import { expect, test } from 'vitest'
import { frameAt } from '../frame-at.ts'

test('the caption gives no range while a swing is still outgrowing it', async () => {
  const captionAt = async (at: number) => (await frameAt(`#/oscillation/play?acts=33500:delay=2000&at=${at}`)).caption
  expect(await captionAt(50_000)).toMatchObject({ kind: 'jittering', text: expect.not.stringMatching(/\d/) })
  expect((await captionAt(60_000)).text).toMatch(/between 0 and 178/)
})
