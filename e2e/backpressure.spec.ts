import { expect, test } from '@playwright/test'
import { collectErrors, openAt, openTab, openView } from './page.ts'

test('a slow consumer triggers backpressure, and Why traces it to the slowdown', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/backpressure', 7000)
  await expect(page.getByRole('tab', { name: 'Overview', exact: true })).toHaveAttribute('aria-selected', 'true')
  await expect(page.locator('.scene-node:not([data-object="consumer"])')).toHaveCount(4)

  await openTab(page, 'Log')
  await page
    .getByRole('button', { name: /Backpressure started at depth/ })
    .first()
    .click()
  await expect(page.locator('.caption')).toContainText(/Backpressure (started|switches on and off)/)
  await openTab(page, 'Why')
  const why = page.getByRole('tabpanel', { name: 'Why' })
  await expect(why.getByText('Guard')).toBeVisible()
  await expect(why.getByText('consumers slow').first()).toBeVisible()
  expect(errors).toEqual([])
})

test('backpressure from a slow network propagates through the buffers', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/backpressure?preset=cascade', 9000)
  const buffers = page.getByRole('region', { name: 'Buffers' })
  await expect(buffers.getByText('backpressure').first()).toBeVisible()
  await openView(page, 'Multi-level backpressure')
  await expect(page.getByText('TCP').first()).toBeVisible()
  await expect(page.getByText(/% full/).first()).toBeAttached()
  expect(errors).toEqual([])
})
