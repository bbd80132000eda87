import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { clockOf, collectErrors, openAt, openTab, openView } from './page.ts'
import { PHONE } from './windows.ts'

test('a scale-up appears in the log, the Why panel and the instance timeline', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/autoscaling?preset=morning', 45_000)
  await openTab(page, 'Log')
  await page
    .getByRole('button', { name: /Scaled up from 2 to 3/ })
    .first()
    .click()
  await expect.poll(() => clockOf(page)).toBeLessThan(45_000)
  await openTab(page, 'Why')
  const why = page.getByRole('tabpanel', { name: 'Why' })
  await expect(why.getByText('Metrics used by recent evaluations.')).toBeVisible()
  await page.keyboard.press('End')
  await openView(page, 'Instance history')
  await expect(page.getByText(/Instance 2: starting from 00:\d\d\.\d for/)).toBeAttached()
  expect(errors).toEqual([])
})

test('a threshold keeps its place while the other one moves, and stops at it', async ({ page }) => {
  await openAt(page, '/autoscaling/play', 1000)
  const lower = page.locator('[data-param="lower"]').getByRole('slider')
  const upper = page.getByRole('textbox', { name: /^Scale-up threshold/ })
  const readPlace = () => lower.evaluate(({ value, max }: HTMLInputElement) => Number(value) / Number(max))
  const place = await readPlace()
  await upper.fill('44')
  await upper.press('Enter')
  await expect(page.getByTestId('changed')).toContainText('1 changed')
  expect(await readPlace()).toBe(place)
  await lower.press('End')
  await expect(lower).toHaveAttribute('aria-valuetext', /^44/)
})

test('on a phone, the instance timeline draws its bars', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await openAt(page, '/autoscaling/morning?picture=instances', 45_000)
  await expect(page.locator('.lanes-view [data-object="ready"]').first()).toBeVisible()
})

test('the decision table highlights the matching row, and a surge triggered by keyboard is logged', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await openAt(page, '/autoscaling?preset=resonance&policy=matrix', 40_000)
  await openView(page, 'Multi-metric grid')
  const table = page.getByRole('table', { name: /first matching row/ })
  await expect(table.locator('tr[aria-current]')).toHaveCount(1)
  await page.keyboard.press('1')
  await openTab(page, 'Log')
  await expect(page.getByText('3 times the load').first()).toBeAttached()
  expect(errors).toEqual([])
})
