import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { collectErrors, findViolations, openAllSettings, openAt, openTab, openView, playUntil } from './page.ts'

test('a bad version is rolled back automatically, and Why lists the failed checks', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/deployment-controller?stop=at:51000', 44_000)
  const system = page.locator('.overview-system')
  await expect(system).toContainText('Version 2 has 5% of the traffic.')
  await expect(system.getByRole('list', { name: 'Latest checks' })).toContainText('2 failed checks, 2 allowed')

  await playUntil(page, 51_000)
  await expect(system.getByRole('heading', { name: 'Rolled back' })).toBeVisible()
  await expect(system).toContainText('Version 2 has 0% of the traffic.')

  await openTab(page, 'Log')
  await page.getByRole('button', { name: /Version 2 was rolled back/ }).click()
  await openTab(page, 'Why')
  const why = page.getByRole('tabpanel', { name: 'Why' })
  await expect(why).toContainText('failed checks 3 > failure limit 2')
  await expect(why).toContainText('Failed checks in this release.')
  expect(errors).toEqual([])
})

test('changing the weight pauses the release, and the Verdicts tab plots measured outcomes', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/deployment-controller', 35_000)
  const system = page.locator('.overview-system')
  await system.getByRole('slider', { name: 'Weight' }).press('ArrowRight')
  await expect(system.getByRole('heading', { name: 'Paused' })).toBeVisible()
  await expect(system).toContainText('Version 2 has 10% of the traffic.')

  await openView(page, 'Verdicts')
  await expect(page.getByText(/roll back [\d.]+% of good releases/)).toBeVisible()
  await expect(page.locator('.outcomes .recharts-line-curve')).toHaveCount(2)
  expect(await findViolations(page, '.outcomes')).toEqual([])
  expect(errors).toEqual([])
})

test('the termination settings are adjacent, and the lag keeps the focus while it is raised', async ({ page }) => {
  await openAt(page, '/deployment-controller', 20_000)
  await expect(page.locator('.metrics')).toContainText('Affected users')
  await expect(page.locator('.metrics')).not.toContainText('Time to roll back')
  await openAllSettings(page)
  const lag = page.locator('[data-param="preStop"] + [data-param="grace"] + [data-param="endpointLag"]')
  await lag.getByRole('slider').press('ArrowRight')
  await expect(page.getByTestId('changed')).toHaveText('1 changed')
  await expect(lag.getByRole('slider')).toBeFocused()
})
