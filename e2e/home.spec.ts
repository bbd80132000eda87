import { expect } from '@playwright/test'
import { labIds } from '../src/labs/catalog.ts'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, collectErrors } from './page.ts'

test('a visitor breaks and restores the backend on the home page, and is told what to do next', async ({ page }) => {
  const errors = collectErrors(page)
  await page.setViewportSize({ width: 1280, height: 620 })
  await page.goto('./')
  const run = page.getByRole('region', { name: 'A running circuit breaker' })
  await expect(run).toContainText('Press the backend to take it down.')
  await expect(run.locator('.d-drawing')).toBeInViewport({ ratio: 0.99 })
  await expect(run).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.hero').locator('a')).toHaveText(['Open the playground'])
  await expect(run.locator('button, input, [role="slider"]')).toHaveCount(2)
  await button(page, 'Pause').click()
  const frame = (await run.locator('.showcase-picture').boundingBox())!
  const header = (await run.locator('> header').boundingBox())!
  expect(frame.y - header.y - header.height, 'room above the picture').toBeGreaterThanOrEqual(16)
  const picture = page.getByRole('link', { name: /^1 Circuit breaker/ }).locator('img:visible')
  expect((await picture.boundingBox())!.width, 'the width of an exercise’s picture').toBeGreaterThan(340)
  for (const id of labIds) await expect(page.locator(`a[href="#/${id}/play"]`).last()).toBeVisible()
  await button(page, 'Take down (Backend)').click()
  await runUntil(page, run.getByText('Press the backend again to restore it.'))
  await page.keyboard.press('Enter')
  await runUntil(page, run.getByText('Calls succeed again.'))
  await page.getByRole('combobox').fill('timeout')
  await expect(page.getByRole('option').nth(2)).toBeInViewport()
  await page.keyboard.press('Escape')
  for (const name of ['About', 'Labs']) await page.getByRole('link', { name, exact: true }).click()
  await expect(page.locator('.lab-card').nth(2)).toBeInViewport()
  expect(errors).toEqual([])
})

test('the home page’s diagram loads only the Latin subset of its font', async ({ page }) => {
  await page.goto('./')
  await button(page, 'Pause').click()
  const countLoaded = () =>
    page.evaluate(
      () => [...document.fonts].filter(({ family, status }) => /Inter V/.test(family) && status !== 'unloaded').length,
    )
  await page.waitForFunction(() =>
    performance.getEntriesByType('resource').some(({ name }) => /\.machine-.*\.json$/.test(name)),
  )
  await expect.poll(countLoaded).toBe(1)
})

test('a file that is pasted at the top of the home page shows that it is being read', async ({ page }) => {
  await page.goto('./')
  await button(page, 'Pause').click()
  const status = page.locator('search').getByRole('status')
  const shown = await status.evaluate(async (element) => {
    const clipboardData = new DataTransfer()
    clipboardData.items.add(new File(['livenessProbe:\n  periodSeconds: 5'], 'pod.yaml'))
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    // React renders in a microtask.
    await Promise.resolve()
    return { text: element.textContent, isInView: element.getBoundingClientRect().bottom < innerHeight, scrollY }
  })
  expect(shown).toEqual({ text: 'Reading what you pasted…', isInView: true, scrollY: 0 })
  await expect(page.getByRole('dialog')).toContainText('Kubernetes probes')
})
