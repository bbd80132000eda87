import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { collectErrors, findViolations, openAt, openView } from './page.ts'

test('a request trace lists each filter with the reason for its decision', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/api-gateway?preset=noisy', 5000)
  const path = page.getByRole('region', { name: 'Path of the request' })
  const follow = page.getByRole('button', { name: 'Trace one' })
  await follow.press('Enter')
  await expect(path.getByRole('listitem').first()).toContainText('Token')
  await page.keyboard.press('Enter')
  await expect(follow).toBeFocused()

  await openView(page, 'Recent requests')
  await page.getByRole('button', { name: /^200 / }).first().click()
  await expect(path.getByRole('listitem')).toHaveText([
    /Token claims and signature are valid/,
    /Scope has the scope/,
    /Global limit \d+ of 100 tokens/,
    /Balancer backend \d with \d+ in flight/,
    /Backend \d returned 200/,
  ])
  await path.getByRole('button', { name: 'Close' }).click()
  await page
    .getByRole('button', { name: /^429 user/ })
    .first()
    .click()
  await expect(path.getByRole('listitem').last()).toHaveText(/Global limit 0[.\d]* of 100 tokens, needs 1/)
  await expect(path).toContainText('Retry-After: 1')
  expect(await findViolations(page, '.gateway-path')).toEqual([])
  expect(errors).toEqual([])
})

test('backend faults are toggled in the system view by pointer and keyboard', async ({ page }) => {
  await openAt(page, '/api-gateway', 6000)
  const faulty = page.locator('.gateway-backend', { hasText: 'fails in 2 ms' })
  await expect(faulty).toHaveText(/^Backend 3: gets [45]\d%/)
  await page.getByRole('button', { name: 'Restore (Backend 3)' }).click()
  await expect(faulty).toHaveCount(0)
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(faulty).toHaveText(/^Backend 4/)
})
