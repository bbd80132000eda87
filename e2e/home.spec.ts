import { expect } from '@playwright/test'
import { labIds } from '../src/labs/catalog.ts'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, collectErrors } from './page.ts'

test('a visitor breaks and restores the backend on the home page, and is told what to do next', async ({ page }) => {
  const errors = collectErrors(page)
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.goto('./')
  const run = page.getByRole('region', { name: 'A running circuit breaker' })
  await expect(run).toContainText('Press the backend to take it down.')
  await expect(run.locator('.d-drawing')).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.hero').locator('a')).toHaveText(['Start here', 'Take an on-call drill'])
  await expect(page.locator('.hero').locator('button, input, [role="slider"]')).toHaveCount(2)
  await button(page, 'Pause').click()
  const firstLab = page.getByRole('link', { name: /^1 Circuit breaker/ })
  for (const place of [0, 1, 2, 3]) await expect(page.locator('.lab-card-text').nth(place)).toBeInViewport({ ratio: 1 })
  await expect(firstLab.locator('img:visible')).toBeInViewport()
  for (const id of labIds) await expect(page.locator(`a[href="#/${id}/play"]`).last()).toBeVisible()
  await button(page, 'Take down (Backend)').click()
  await runUntil(page, run.getByText('Press the backend again to restore it.'))
  await page.keyboard.press('Enter')
  await runUntil(page, run.getByText('Calls succeed again.'))
  await page.getByRole('combobox').fill('timeout')
  await expect(page.getByRole('option').nth(2)).toBeInViewport()
  expect(errors).toEqual([])
})
