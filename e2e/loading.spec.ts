import { expect } from '@playwright/test'
import { testUncached as test } from './fixtures.ts'
import { openWithinBudget } from './loading-budget.ts'
import { button, collectErrors } from './page.ts'

// Each lab's journey checks the budget of the route that it opens.
for (const route of ['#/', '#/system']) {
  test(`${route} requests only the files of its budget before its first picture`, async ({ page }) => {
    const errors = collectErrors(page)
    await openWithinBudget(page, route)
    expect(errors).toEqual([])
  })
}

test('Play draws its diagram from the first download, before the fonts', async ({ page }) => {
  await page.route(/\.woff2$|\.machine-.*\.json$/, () => undefined)
  await openWithinBudget(page, '#/circuit-breaker/play')
  await expect(page.locator('.overview-diagram .d-current')).toBeVisible()
})

test('the frame appears in the user’s theme before the scripts, and reports if they fail', async ({ page }) => {
  const held: (() => Promise<void>)[] = []
  await page.route('**/assets/index-*.js', (route) => held.push(() => route.abort()))
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('./#/gossip?lesson=1', { waitUntil: 'commit' })
  await expect(page.getByRole('banner')).toHaveCSS('background-color', 'rgb(20, 24, 28)')
  await expect(page.getByText('Loading…')).toBeInViewport()
  await expect.poll(() => held.length).toBe(1)
  await held[0]?.()
  await expect(page.getByRole('alert')).toContainText('This page could not be loaded.')
  await expect(button(page, 'Reload')).toBeVisible()
})
