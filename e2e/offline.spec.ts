import { expect } from '@playwright/test'
import { testUncached as test } from './fixtures.ts'
import { collectErrors, openTab, runPast, waitForLab } from './page.ts'
import { startPrivateServer } from './site.ts'

test.use({ serviceWorkers: 'allow' })

test('with the server stopped, the page reloads and an unvisited lab plays, draws its diagram and runs code', async ({
  page,
}) => {
  // Precaching starts after a delay and is throttled.
  test.setTimeout(180_000)
  const host = await startPrivateServer()
  const address = host.resolvedUrls?.local[0] ?? ''
  // The first visit saves data, so the download waits for its button. After the reload it continues by itself.
  const saveData = await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  )
  await page.goto(`${address}#/circuit-breaker`)
  await waitForLab(page)
  await page.goto(`${address}#/about`)
  await page.getByRole('button', { name: 'Download the whole site' }).click()
  await expect(page.getByTestId('offline')).toHaveText(/^Storing the site for offline use: \d+ of/)
  await saveData.dispose()
  // A reload interrupts the download.
  await page.reload()
  // The pauses between batches add up to half a minute. The longer timers stay as they are.
  await page
    .context()
    .serviceWorkers()[0]!
    .evaluate(() => {
      const wait = setTimeout
      Object.assign(globalThis, {
        setTimeout: (call: () => void, delay: number) => wait(call, delay < 1000 ? 0 : delay),
      })
    })
  await expect(page.getByTestId('offline')).toHaveText('Ready for offline use.', { timeout: 120_000 })
  await host.close()
  await expect(fetch(address)).rejects.toThrow()

  const errors = collectErrors(page)
  await page.goto(`${address}#/autoscaling`)
  await expect(page).toHaveURL(/autoscaling\.html/)
  await page.reload()
  await page.getByRole('button', { name: 'Open in Play' }).click()
  await expect(page.getByRole('button', { name: '5 · Autoscaling' })).toBeVisible()
  await runPast(page, 0)
  await expect(page.locator('.overview-diagram .d-drawing')).toBeVisible()
  await openTab(page, 'Log')
  await expect(page.getByRole('searchbox', { name: 'Filter the log' })).toBeVisible()

  const source = "export class TokenBucket { allow() { console.log('<b>offline</b>'); return true } }"
  await page.goto(`${address}#/rate-limiting?at=3000&design=${encodeURIComponent(source)}`)
  await expect(page.getByRole('button', { name: '2 · Rate limiting' })).toBeVisible()
  await openTab(page, 'Log')
  await expect(page.getByText('Console: <b>offline</b>').first()).toBeVisible()
  expect(errors).toEqual([])
})
