import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { catalog } from './catalog.ts'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, collectErrors, expectAccessible, openAt, openLab, openView, release, stepUntil } from './page.ts'

const highlighted = (page: Page, text?: string) => page.locator('.listing mark', text ? { hasText: text } : {})
const notice = (page: Page) => page.locator('.code-panel .inactive-notice')

test('stepping highlights the lines of a transition, and Copy gives the source file', async ({ page, context }) => {
  const errors = collectErrors(page)
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openAt(page, '/circuit-breaker/outage', 1000)
  await openView(page, 'Code')
  await page.getByRole('region', { name: 'circuit-breaker.ts' }).focus()
  for (const [state, line] of [
    ['Open', "this.enter('open', now) // Trip."],
    ['Half-open', "this.enter('half-open', now)"],
  ]) {
    await stepUntil(page, page.locator('.source-status', { hasText: `State: ${state}` }))
    await expect(highlighted(page, line)).toBeInViewport()
  }
  await expect(highlighted(page, '// Trip.')).toHaveCount(0)
  await page.keyboard.press('Shift+Tab')
  await expect(button(page, 'Copy code')).toBeFocused()
  // The confirmation is brief, so the wait for it begins before the press.
  await Promise.all([expect(page.getByText('Copied.')).toBeAttached(), page.keyboard.press('Enter')])
  const source = readFileSync('src/labs/circuit-breaker/solution/circuit-breaker.ts', 'utf8')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(source)
  expect(errors).toEqual([])
})

test('settings beyond the code are named, and one button loads matching ones', async ({ page }) => {
  await openAt(page, '/rate-limiting/boundary?picture=code', 6000)
  await page.getByRole('radio', { name: 'Sliding window' }).check()
  await expect(notice(page)).toContainText('Fixed window')
  await expect(page.getByRole('region', { name: 'sliding-window.ts' })).toBeVisible()
  await expect(highlighted(page)).toHaveCount(0)
  await button(page, 'Load matching settings').click()
  await expect(notice(page)).toHaveCount(0)
  await runUntil(page, () => highlighted(page, 'log.length >= this.config.limit').isVisible())

  await page.locator('.listing').hover()
  await page.mouse.wheel(0, 100)
  await expect(page.getByLabel('Auto-scroll')).not.toBeChecked()
})

// One lab with several solutions stands for all. `tests/app/features/play/code` checks the highlights of every
// solution.
const themes = catalog
  .filter(({ solutions }) => solutions)
  .flatMap((lab) =>
    (['light', 'dark'] as const).map((colorScheme) => ({
      lab,
      colorScheme,
      isRepeat: lab.id !== 'rate-limiting' || colorScheme === 'light',
    })),
  )

for (const { lab, colorScheme, isRepeat } of themes) {
  test(
    `${lab.id}: every solution runs, and is accessible in the ${colorScheme} theme and on a phone`,
    isRepeat ? release : {},
    async ({ page }) => {
      test.slow()
      const errors = collectErrors(page)
      await openLab(page, `/${lab.id}?picture=code`)
      for (const { key, title } of lab.solutions!) {
        if (lab.solutions!.length > 1) await page.getByRole('radio', { name: title, exact: true }).check()
        await expect(page.getByRole('region', { name: `${key}.ts` })).toBeVisible()
        if (await notice(page).isVisible()) await button(page, 'Load matching settings').click()
        await runUntil(page, () => highlighted(page).first().isVisible())
      }
      await button(page, 'Pause').click()
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
      await expectAccessible(page)
      await page.setViewportSize({ width: 320, height: 640 })
      await expect(button(page, 'Copy code')).toHaveCSS('min-height', '44px')
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320)
      expect(errors).toEqual([])
    },
  )
}
