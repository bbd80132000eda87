import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { collectErrors, openAt, openView } from './page.ts'

test('fair queueing splits the queue by connection, and a selected packet explains why it was sent', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await openAt(page, '/traffic-shaper', 6000)
  const lanes = page.locator('.packet-lane')
  const details = page.locator('.shaper footer')
  await expect(page.locator('.packet-queue')).toHaveText([/\d{3} ms/])
  await openView(page, 'Packet detail')
  await expect(details).toContainText(/Voice: arrived at .* behind \d{3} packets/)
  await page.keyboard.press('q')
  await expect(lanes.filter({ hasText: 'Upload' })).toHaveCount(4)
  await lanes.filter({ hasText: 'Link' }).click()
  await expect(details).toContainText(/sent after \d{3} ms: it was the oldest/)
  const clicked = (await details.textContent()) ?? ''
  await page.getByRole('slider', { name: 'Packet', exact: true }).press('Home')
  await expect(details).not.toHaveText(clicked)
  expect(errors).toEqual([])
})
