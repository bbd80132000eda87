import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { button, collectErrors, expectAccessible, openAt, openTab } from './page.ts'

test('a failed request opens as a waterfall that leads to the root cause', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/system/retry-amplification', 13_000)
  await page.getByRole('tab', { name: 'Traces' }).click()
  const traces = page.getByRole('region', { name: 'Request traces' })
  await button(page, 'Failed').click()
  await traces.getByRole('list', { name: 'Requests' }).getByRole('button').first().click()
  await expect(traces.getByRole('list', { name: 'Waterfall' })).toContainText('attempt 3')
  await expect(traces.locator('.chain')).toContainText('Injected fault')
  await expectAccessible(page)

  const number = traces.getByLabel('Request number')
  await number.fill('999999')
  await number.press('Enter')
  await expect(traces.getByRole('alert')).toContainText('has not been sent yet')
  await number.fill('1')
  await number.press('Enter')
  await expect(traces.getByRole('status')).toContainText(/Request 1\s*Succeeded/)

  await openTab(page, 'Log')
  await button(page, /^Trace the request/)
    .first()
    .click()
  await expect(traces.getByRole('status')).toContainText('Failed')
  const heading = String(await traces.getByRole('heading', { name: /^Request/ }).textContent())
  await button(page, 'Back to requests').click()
  await page.locator('li:has(.log-trace) .log-row').first().click()
  await openTab(page, 'Why')
  await button(page, `Open the trace of ${heading.toLowerCase()}`).click()
  await expect(traces.getByRole('heading', { name: heading })).toBeVisible()
  expect(errors).toEqual([])
})
