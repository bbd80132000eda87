import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, clockOf, collectErrors, openAt, openView } from './page.ts'

test('backpressure from a slow network propagates through the buffers', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/backpressure?preset=cascade', 9000)
  const buffers = page.getByRole('region', { name: 'Buffers' })
  await expect(buffers.getByText('backpressure').first()).toBeVisible()
  await openView(page, 'Multi-level backpressure')
  await expect(page.getByText('TCP').first()).toBeVisible()
  await expect(page.getByText(/% full/).first()).toBeAttached()
  expect(errors).toEqual([])
})

test('the tab of the buffers keeps the run, and offers the setting and the fault that fills them', async ({ page }) => {
  await openAt(page, '/backpressure/play?acts=3000:slowdown=4', 9000)
  await openView(page, 'Multi-level backpressure')
  await page.getByRole('button', { name: /^Set Network buffers/ }).click()
  const offer = button(page, 'Slow only the network')
  await expect(offer).toBeVisible()
  await expect.poll(() => clockOf(page)).toBe(9000)
  await offer.click()
  await runUntil(page, page.locator('[data-state="os"].d-current:visible'))
  await expect(offer).toHaveCount(0)
})
