import { expect, test } from '@playwright/test'
import { clockOf, collectErrors, eventOf, openAt, openTab, openView } from './page.ts'

test('the dashboard shows degraded services, and endpoint responses follow a rewind', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/health-checks?preset=cache-down', 21_000)
  await openView(page, 'Status dashboard')
  const dashboard = page.getByRole('table', { name: 'Service health matrix' })
  await expect(dashboard.getByRole('row', { name: /^Auth/ })).toContainText('OK')
  await expect(dashboard.getByRole('row', { name: /^Orders/ })).toContainText('FAIL')
  await expect(dashboard.getByRole('row', { name: /^Search/ })).toContainText('DEGRADED')

  await dashboard.getByRole('button', { name: /orders-2/ }).click()
  await page.getByRole('button', { name: '/health/detailed' }).click()
  await expect(page.getByTestId('health-line')).toContainText('503 Service Unavailable')
  await expect(page.getByTestId('health-body')).toContainText('"api:responseTime"')
  await page.getByRole('button', { name: '/health/live' }).click()
  await expect(page.getByTestId('health-line')).toContainText('200 OK')

  await page.getByRole('button', { name: '/health/ready' }).click()
  await expect(page.getByTestId('health-line')).toContainText('503')
  await page.keyboard.press('Home')
  await expect.poll(() => eventOf(page)).toBe(0)
  await expect(page.getByTestId('health-line')).toContainText('200 OK')
  await expect(page.getByTestId('health-body')).toContainText('"status": "pass"')
  expect(errors).toEqual([])
})

test('a liveness probe that checks the database kills replicas, and Why traces it to the outage', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/health-checks?preset=restart-storm', 18_000)
  await openTab(page, 'Log')
  await page
    .getByRole('button', { name: /is killed: 3 liveness failures in a row/ })
    .first()
    .click()
  await expect.poll(() => clockOf(page)).toBeLessThan(16_000)
  await openTab(page, 'Why')
  const why = page.getByRole('tabpanel', { name: 'Why' })
  await expect(why.getByText('Guard')).toBeVisible()
  await expect(why.getByText('The latest liveness probes of this replica.')).toBeVisible()
  await expect(why.getByText('database down', { exact: true })).toBeVisible()
  expect(errors).toEqual([])
})
