import { expect } from '@playwright/test'
import { backpressure } from '../src/labs/backpressure/lab.ts'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import {
  button,
  clockOf,
  collectErrors,
  openTool,
  runPast,
  screens,
  selectSpeed,
  suiteFor,
  waitForLab,
} from './page.ts'

for (const [screen, size] of screens) {
  test(
    `on a ${screen} a new user watches a scenario to its pause point, injects a fault and finds the challenges`,
    suiteFor(screen),
    async ({ page }) => {
      const errors = collectErrors(page)
      const again = page.getByRole('button', { name: 'Watch again' })
      const takeOver = page.getByRole('button', { name: 'Try it yourself' })
      const fault = page.locator('.fault-button').first()
      const speedUp = () => selectSpeed(page, '20')
      await page.setViewportSize(size)
      await page.goto('./')
      await button(page, 'Take down (Backend)').click()
      await expect(button(page, 'Restore (Backend)')).toBeVisible()
      // Actions on the home page must not affect the lab's scenario.
      await page.goto('./#/circuit-breaker/outage')
      await waitForLab(page)
      await speedUp()
      await runUntil(page, takeOver)
      expect(await clockOf(page)).toBe(39_721)
      await expect(page.getByText('It closed 2.7 s after the backend came back.')).toBeVisible()

      if (screen === 'desktop') {
        await expect(page.locator('.metrics')).toContainText('302 without the breaker')
        await again.click()
        await expect.poll(() => clockOf(page)).toBeLessThan(39_000)
        await expect(page.getByText('Watch the switch when the backend goes down.')).toBeVisible()
        await speedUp()
        await runUntil(page, again)
        await page.keyboard.press('Enter')
      } else await takeOver.click()
      await expect(fault).toBeFocused()
      // Taking control cancels the scenario's scheduled actions.
      await expect.poll(() => clockOf(page)).toBeLessThan(39_000)
      await speedUp()
      await runPast(page, 10_000)
      await expect(page.getByText('backend down', { exact: true })).toHaveCount(0)
      await expect(fault).toHaveText('Take backend down')
      await fault.click()
      await expect(fault).toHaveText('Restore backend')
      await button(page, 'Pause').click()

      await openTool(page, 'Goals')
      await expect(page.getByRole('button', { name: 'Check my settings' }).first()).toBeVisible()
      expect(errors).toEqual([])
    },
  )
}

test('a scenario does not pause once it has been seen or changed', async ({ page }) => {
  await page.goto('./#/rate-limiting/token-bucket')
  await waitForLab(page)
  await selectSpeed(page, '20')
  await runUntil(page, button(page, 'Try it yourself'))
  await page.reload()
  await page.goto('./#/')
  await page.goto('./#/rate-limiting/token-bucket')
  await waitForLab(page)
  await selectSpeed(page, '20')
  await runPast(page, 7000)
  await page.goto(`./#/backpressure/${backpressure.presets[0]?.key}`)
  await expect.poll(() => clockOf(page)).toBeLessThan(500)
  await runPast(page, 500)
  await page.locator('.fault-button').first().click()
  await selectSpeed(page, '50')
  await runPast(page, 20_000)
})

test('after the user takes control, a notice names the action that continues the scenario', async ({ page }) => {
  await page.goto('./#/circuit-breaker/outage')
  await expect(page.getByText('key moment').first()).toBeAttached()
  await page.keyboard.press('1')
  await runUntil(page, page.getByText(/To continue the scenario, press .*backend/))
})

test('changing a setting before the pause point keeps the scenario’s fault', async ({ page }) => {
  await page.goto('./#/circuit-breaker/outage')
  await expect(page.getByText('key moment').first()).toBeAttached()
  await button(page, 'Pause').click()
  await page.keyboard.press('Home')
  await expect.poll(() => clockOf(page)).toBe(0)
  await page.getByRole('slider', { name: 'Failures to open' }).press('ArrowRight')
  await selectSpeed(page, '5')
  await button(page, 'Play').click()
  await runUntil(page, page.locator('.fault-button', { hasText: 'Restore backend' }))
})
