import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'
import { readToldText } from '../told-text.ts'

test('the outcome reports a rejection for as long as the caption does', async () => {
  const { caption, outcome } = await readLinkTexts('#/hierarchical-control/play?acts=3300:crowd=6&at=6500')
  expect(caption.kind).toBe('leased+rejecting')
  expect(outcome).toMatchObject({
    tone: 'caution',
    text: expect.stringContaining('Each cell enforces its own quota, so cell 1 **rejected requests**'),
  })
})

test('a short quota is not told as a rejection before there is one', async () => {
  const told = await readToldText('#/hierarchical-control/play?acts=3000:crowd=5;5000:move&at=5050')
  expect(told).toContain('A quota is below the demand')
  expect(told).not.toContain('just rejected')
})

test('a low demand is not rounded to a whole number', async () => {
  const told = await readToldText(
    '#/hierarchical-control/play?rate=0.5&moveEvery=600000&budget=8&reportEvery=60000&acts=100000:crowd=5&at=300000',
  )
  expect(told).toContain('gets 2.5 requests per second')
})

test('a story says that the hotspot has moved to the cell that rejects requests', async () => {
  const told = await readToldText('#/hierarchical-control/play?lease=10&acts=2000:crowd=6;18300:cutAll&at=21000')
  expect(told).toContain('The hotspot has moved to cell 3, which gets 180 requests per second')
})
