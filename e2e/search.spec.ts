import { expect, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { clockOf, collectErrors, openAt, runPast, screens, selectSpeed, suiteFor } from './page.ts'

/** Searches with Ctrl-K and selects the first result once it has the given title. */
async function find(page: Page, title: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill(title)
  await expect(page.locator('[aria-selected="true"] > .finder-title')).toHaveText(title)
  await page.keyboard.press('Enter')
}

async function expectSettingFocused(page: Page, param: string): Promise<void> {
  await expect(page.locator(`[data-param="${param}"] :focus`)).toBeAttached()
  await expect(page.locator(`[data-param="${param}"] .control-label`)).toBeInViewport()
}

for (const [screen, size] of screens) {
  test(
    `on a ${screen} Ctrl-K finds settings, a scenario and a command`,
    suiteFor(screen, 'laptop'),
    async ({ page }) => {
      const errors = collectErrors(page)
      await page.setViewportSize(size)
      await openAt(page, '/circuit-breaker', 5000)

      await test.step('a collapsed setting receives focus without changing the run', async () => {
        await expect(page.getByLabel('Count connection errors')).toHaveCount(0)
        await find(page, 'Count connection errors')
        await expect(page.getByLabel('Count connection errors')).toBeFocused()
        await expect(page.getByLabel('Count connection errors')).toBeInViewport()
        expect(await clockOf(page)).toBe(5000)
      })

      await test.step('a hidden setting of another lab leads to the setting that reveals it', async () => {
        await find(page, 'Scale-down stabilization')
        await expect(page.getByText(/It appears when .* is “.*HPA”/)).toBeVisible()
        await expectSettingFocused(page, 'policy')
      })

      await test.step('a scenario that has been seen plays past its pause point', async () => {
        await find(page, 'Slow consumer')
        await expect(page).toHaveTitle(/Backpressure/)
        await expect(page.getByRole('region', { name: 'Settings', exact: true })).toBeVisible()
        await selectSpeed(page, '50')
        await runPast(page, 25_000)
      })

      await find(page, 'Export')
      await expect(page.getByRole('dialog', { name: 'Export' })).toBeVisible()
      expect(errors).toEqual([])
    },
  )
}

test('a pasted log line finds its lab, and an unmodelled topic is named as such', async ({ page }) => {
  await page.goto('./')
  const search = page.getByRole('combobox')
  await search.fill('2025/03/01 10:04:29 [error] 31#31: *7 no live upstreams while connecting to upstream')
  await expect(page.getByRole('option').first()).toContainText('API gateway')
  await search.fill('coredns servfail')
  await expect(page.getByText(/^Setpoint does not model DNS/).first()).toBeVisible()
  await search.fill('502 during rolling update')
  await expect(page.getByRole('option').first()).toContainText('Deployment controller')
  await page.keyboard.press('Enter')
  await expect(page).toHaveTitle(/Deployment controller/)
})
