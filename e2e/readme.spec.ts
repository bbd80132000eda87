import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { decodeFrames } from 'modern-gif'
import { testUncached as test } from './fixtures.ts'
import { runFor, runUntil } from './lockstep.ts'
import { button, collectErrors, dragSlider, eventOf, runPast, shownDigest } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 } })

test('the README’s steps: break the backend, ask why, see the run without the breaker, tune it, and share it', async ({
  page,
  browser,
}) => {
  const errors = collectErrors(page)
  await page.goto('./')
  await page.getByRole('link', { name: /^1 Circuit breaker/ }).click()
  await runPast(page, 0)
  await expect(page.locator('.overview-diagram .d-current')).toContainText('Closed')

  await button(page, 'Take backend down').click()
  await runUntil(page, () => page.locator('.overview-diagram .d-current[data-state="open"]').isVisible())
  await runFor(page, 2000)
  const chart = page.locator('#results-column [data-chart="outcomes"]')
  await expect(chart).toBeInViewport({ ratio: 1 })
  await button(page, 'Why?').click()
  await expect(button(page, 'Play')).toBeVisible()
  await expect(page.locator('.caption')).toContainText('opened')
  await expect(page.getByTestId('account')).toContainText(/Take backend down.*threshold/s)
  await expect(chart).toBeInViewport({ ratio: 1 })

  await page.getByRole('switch', { name: 'Without the breaker' }).click()
  await expect(page.locator('.without-account')).toHaveAttribute('data-kind', 'helps')
  await expect(chart).toContainText('failed, without')
  await expect(chart).toBeInViewport({ ratio: 1 })

  await dragSlider(page, 'failuresToOpen', 0)
  await page.getByRole('switch', { name: 'Replay with these settings' }).click()
  await expect(page.locator('.without-account')).toContainText(/failures to open at 1\scall instead of 5/)
  await expect(page.getByRole('figure', { name: 'Trade-off of Failures to open' })).toHaveAttribute(
    'aria-busy',
    'false',
  )
  await expect(chart).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.tuning-catch')).toContainText('The catch:')
  const sentence = await page.locator('.without-account').textContent()

  const digest = await shownDigest(page)
  const link = await page.getByRole('dialog').getByLabel('Link', { exact: true }).inputValue()
  const event = await eventOf(page)
  await page.getByRole('textbox', { name: /^From/ }).fill('0')
  await page.getByRole('textbox', { name: /^To/ }).fill('0.5')
  const [clip] = await Promise.all([page.waitForEvent('download'), button(page, 'Save clip').click()])
  expect(decodeFrames(new Uint8Array(readFileSync(await clip.path())).buffer).length).toBeGreaterThan(0)

  const recipient = await browser.newPage()
  await recipient.goto(link)
  await expect.poll(() => eventOf(recipient)).toBe(event)
  await expect(recipient.locator('.without-account')).toHaveText(sentence!)
  expect(await shownDigest(recipient)).toBe(digest)
  await recipient.close()
  expect(errors).toEqual([])
})
