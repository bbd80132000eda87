import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { clockOf, collectErrors, openAt, openView } from './page.ts'
import { readHandle } from './picture-moves.ts'
import { PHONE } from './windows.ts'

test('each span of the waterfall is described and opens its explanation in Why', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/cascading-timeouts?picture=trace', 14_000)
  const bars = page.getByRole('listbox', { name: 'Request spans' })
  const reading = page.locator('.chain-reading')
  await expect(reading).toContainText('A stops waiting for B 11 ms before B stops waiting for C.')

  await bars.locator('[data-item]').first().click()
  await expect(reading).toContainText('User: waits for A (timeout 10 s); failed after 5.01 s')
  await expect(page.locator('#results [data-part="request.fails"]')).toBeVisible()
  await page.keyboard.press('End')
  await page.keyboard.press('ArrowLeft')
  await expect(bars.getByRole('option')).toHaveAccessibleName('C: wasted work.')
  await page.keyboard.press('Enter')
  await expect(page.locator('#results [data-part="request.timeoutA"]')).toBeVisible()
  await expect(page.locator('#results .rule')).toContainText('5 s ≥ 5 s')

  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowRight')
  await expect(page.getByText('A can take 6 s, and its caller waits 10 s.')).toBeVisible()
  expect(errors).toEqual([])
})

test('selecting a worker or a service changes what is traced without moving the clock', async ({ page }) => {
  await openAt(page, '/cascading-timeouts?picture=trace', 14_000)
  const workers = page.getByRole('listbox', { name: 'Workers at C' })
  const shown = page.locator('.chain-reading b')
  await workers.press('Home')
  const request = (await workers.getByRole('option').getAttribute('aria-label'))?.match(/request (\d+)/)?.[1]
  await expect(shown).not.toHaveText(`Request ${request}.`)
  await workers.press('Enter')
  await expect(shown).toHaveText(`Request ${request}.`)

  await openView(page, 'Call states')
  const calling = page.locator('[data-state]', { hasText: 'Calling' }).locator('.d-note-text, .d-header-note').first()
  // C calls no other service, so it has no Calling state.
  await expect(page.locator('[data-diagram="call"] [data-state="waiting"]')).toBeVisible()
  await expect(calling).toHaveCount(0)
  await page.locator('#view').getByRole('radio', { name: 'A', exact: true }).press('Space')
  await expect(calling).toHaveText(/^[1-9]/)
  await expect.poll(() => clockOf(page)).toBe(14_000)
})

test('on a phone the time axis and the timeout handle are vertical', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await openAt(page, '/cascading-timeouts?picture=trace', 14_000)
  await expect(page.locator('.time-columns')).toContainText('wasted')
  const handle = page.locator('#view').getByRole('slider', { name: 'Call timeout' })
  await expect(handle).toHaveAttribute('aria-orientation', 'vertical')
  await handle.press('ArrowUp')
  await expect.poll(() => readHandle(handle)).toBeGreaterThan(5000)
})
