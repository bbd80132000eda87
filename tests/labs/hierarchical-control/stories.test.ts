import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'

test('the outcome reports a rejection for as long as the caption does', async () => {
  const { caption, outcome } = await readLinkTexts('#/hierarchical-control/play?acts=3300:crowd=6&at=6500')
  expect(caption.kind).toBe('leased+rejecting')
  expect(outcome).toMatchObject({
    tone: 'caution',
    text: expect.stringContaining('Each cell enforces its own quota, so cell 1 **rejected requests**'),
  })
})
