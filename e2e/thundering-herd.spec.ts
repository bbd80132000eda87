import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { clockOf, collectErrors, openAllSettings, openAt, openView, playUntil } from './page.ts'

test('request coalescing reduces an expiry to one query', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/thundering-herd?stop=at:5500', 4900)
  await page.getByRole('combobox', { name: 'Request coalescing' }).selectOption('shared')
  await playUntil(page, 5500, '1')
  await openView(page, 'Query timeline')
  await expect(page.getByText(/^1 query, /)).toBeVisible()
  expect(errors).toEqual([])
})

test('a database cell names its read, and Why explains that query until the run plays on', async ({ page }) => {
  await openAt(page, '/thundering-herd?stop=at:6000', 5500)
  const cells = page.getByRole('listbox', { name: 'Queries' })
  await cells.locator('[data-look="fine"]').click()
  await expect(cells.getByRole('option')).toHaveAccessibleName(/^Read [\d,]+ queried 500 ms ago$/)
  await expect(page.getByText('Showing the occurrence at')).toContainText('00:05.00')
  await playUntil(page, 6000, '1')
  await expect(page.getByText('Showing the occurrence at')).toBeHidden()
})

test('a key selected in the grid is followed without moving the clock and can be expired', async ({ page }) => {
  await openAt(page, '/thundering-herd?preset=together', 1000)
  await openView(page, 'All keys')
  for (const key of ['End', 'ArrowLeft', 'Enter']) await page.getByRole('listbox', { name: 'Keys' }).press(key)
  await expect(page.getByText('Key 499 is fresh. The diagrams follow it.')).toBeVisible()
  await expect.poll(() => clockOf(page)).toBe(1000)
  await page.getByRole('tab', { name: 'Overview' }).click()
  await page.getByRole('button', { name: 'Expire (Key 499)' }).click()
  await expect(page.locator('[data-object~="cache"]')).toContainText('Key 499 absent')
})

test('a profile says how its timing differs from the real system', async ({ page }) => {
  await openAt(page, '/thundering-herd', 0)
  await openAllSettings(page)
  const profile = page.getByRole('combobox', { name: 'Profile', exact: true })
  await profile.selectOption('varnish')
  await expect(page.getByText('Timing differs from Varnish')).toBeVisible()
  await profile.selectOption('singleflight')
  await expect(page.getByText('Timing differs from')).toHaveCount(0)
})
