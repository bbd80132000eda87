import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  button,
  cellsOf,
  clockOf,
  collectErrors,
  findViolations,
  openTab,
  otherRun,
  screens,
  suiteFor,
} from './page.ts'

for (const [screen, size] of screens) {
  test(
    `an engineer on a ${screen} goes from an error message to a verdict, a changed file and the lab`,
    suiteFor(screen),
    async ({ page, context }) => {
      await context.grantPermissions(['clipboard-read', 'clipboard-write'])
      const errors = collectErrors(page)
      const violations = async () => (screen === 'desktop' ? await findViolations(page) : [])
      const verdict = page.getByRole('region', { name: 'What happens' })
      const outage = page.getByLabel('Database outage')

      await test.step('the search finds the symptom', async () => {
        await page.setViewportSize(size)
        await page.goto('./')
        await page.getByRole('button', { name: 'Pause', exact: true }).click()
        await expect(page.getByRole('combobox')).toBeVisible()
        await page.keyboard.press('/')
        await page.keyboard.type('crashloop')
        await expect(page.getByRole('option', { selected: true })).toContainText('Pods restart')
        expect(await violations()).toEqual([])
        await page.keyboard.press('Enter')
        await expect(verdict).toContainText('13 restarts of healthy pods')
        await expect(verdict).toContainText('an outage of 24 s or more')
        expect(await violations()).toEqual([])
      })

      await test.step('valid inputs change the verdict and survive a reload; invalid inputs get no verdict', async () => {
        await outage.fill('5')
        await expect(verdict).toContainText('No pod restarts.')
        await outage.fill('9000000')
        await expect(outage).toHaveAccessibleDescription('Enter a whole number from 1 to 1,000,000.')
        await expect(verdict).toContainText('These values cannot be simulated.')
        await expect(verdict).not.toContainText('No pod restarts.')
        await expect(page).toHaveURL(/outage=5&/)
        await page.reload()
        await expect(outage).toHaveValue('5')
      })

      await test.step('the changed file is copied', async () => {
        if (screen === 'phone') await page.setViewportSize({ width: 320, height: 640 })
        await expect(page.getByRole('deletion').first()).toContainText('db')
        await page.getByRole('button', { name: 'Copy the whole file' }).click()
        expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('livenessState, process\n')
        expect(await page.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth)).toBe(0)
      })

      await test.step('the lab compares both runs and explains a transition', async () => {
        await page.setViewportSize(size)
        await page.getByRole('link', { name: 'Open in the lab' }).click()
        await expect(otherRun(page)).toBeVisible()
        await expect.poll(() => clockOf(page)).toBe(125_000)
        await openTab(page, 'Why')
        await button(page, 'Details').click()
        await page.getByRole('switch', { name: 'Show all transitions' }).click()
        await page.locator('.part-list').getByRole('button').first().click()
        await expect(page.locator('.why-subject')).toBeVisible()
      })
      expect(errors).toEqual([])
    },
  )
}

test('the selected system is simulated, and the lab shows the same result', async ({ page }) => {
  await page.goto('./#/why/retries?load=35&retries=2&outage=10')
  const succeeded = page.getByRole('row', { name: 'Succeeded' }).getByRole('cell')
  await expect(page.getByRole('row', { name: 'Recovery time' })).toContainText('unfinished')
  const withEnvoy = (await succeeded.last().textContent()) as string
  await button(page, 'gRPC').click()
  await expect(page.getByRole('region', { name: 'Changed lines for gRPC' })).toContainText('retryThrottling')
  await expect(succeeded.last()).not.toHaveText(withEnvoy)
  await page.getByRole('link', { name: 'Open in the lab' }).click()
  // The lab's table counts from the outage until both runs have recovered, and the first run never does.
  await expect(cellsOf(page, 'Requests served').last()).toHaveText(/^[\d,]+ fewer, worse$/)
  await expect(page.locator('.comparison-table')).toContainText('had not recovered')
})
