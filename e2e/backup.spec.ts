import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { clockOf, openAt } from './page.ts'

test('a backup restores the last run in another browser', async ({ page, browser }) => {
  await openAt(page, '/circuit-breaker', 4200)
  await page.goto('./#/about')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save a backup' }).click(),
  ])
  const other = await browser.newPage()
  await other.goto(page.url())
  await other.getByLabel('Backup file').setInputFiles(await download.path())
  await other.getByRole('button', { name: 'Open its last run' }).click()
  await expect.poll(() => clockOf(other)).toBe(4200)
  await other.close()
})
