import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { button, clockOf, collectErrors, expectAccessible, openAt } from './page.ts'
import { PHONE } from './windows.ts'

test('on a phone, the trade-off is under the slider, follows the keyboard, and returns when Keep is undone', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await page.setViewportSize(PHONE)
  await openAt(page, '/circuit-breaker/play?acts=3000:kill;12000:heal;25000:openWait=2000', 25_000)
  await page.getByRole('switch', { name: 'Replay with these settings' }).click()
  const setting = page.locator('[data-param="openWait"]')
  const curve = setting.getByRole('figure', { name: 'Trade-off of Recovery timeout' })
  await expect(curve).toHaveAttribute('aria-busy', 'false')
  await expect(curve).toBeInViewport()
  await expect(curve).toContainText(/at 100\sms, .* at 10\smin/)
  await expect(curve).toContainText(/Too low: Timed-out calls.*Too high: Drop in successful calls/)
  await expectAccessible(page)

  await setting.getByRole('slider').press('Home')
  await expect(page.locator('.without-account')).toContainText(/recovery timeout at 100\sms \(was 5\ss\)/)
  expect(await clockOf(page)).toBe(25_000)

  await setting.getByRole('slider').press('End')
  await expect(page.locator('.without-picture > figcaption')).toHaveText([/^Before: .* 5\ss$/, /^After: .* 10\smin$/])
  await expect(page.locator('.tuning-catch')).toContainText(/fewer\scalls succeeded/)
  await button(page, 'Show me').press('Enter')
  await expect(button(page, 'Shown')).toBeFocused()
  expect(await clockOf(page)).toBeGreaterThan(600_000)
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => clockOf(page)).toBe(25_000)

  await button(page, 'Keep').press('Enter')
  await expect(setting.getByRole('slider')).toBeFocused()
  await expect(page.locator('.without-account')).toBeHidden()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(curve).toBeVisible()
  const replay = page.getByRole('switch', { name: 'Replay with these settings' })
  await replay.press('Space')
  await expect(page.locator('.without-account')).toBeHidden()
  await expect(replay).toBeFocused()
  expect(errors).toEqual([])
})
