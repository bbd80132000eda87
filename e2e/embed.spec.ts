import { readFileSync } from 'node:fs'
import { createServer, get, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from '@playwright/test'
import { testUncached as test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { clockOf, collectErrors, expandShare, expectAccessible } from './page.ts'

/** The Content Security Policy that docs/guides/embedding.md documents. */
const [POLICY] = /default-src[^`]+/.exec(
  readFileSync('docs/guides/embedding.md', 'utf8').split('policy sent with Setpoint')[1]!,
)!

const servers: Server[] = []

/** Starts a server for one test and returns its port. */
async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener)
  servers.push(server)
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  return (server.address() as AddressInfo).port
}

test.afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections()
})

/** Serves Setpoint and a cross-site article that embeds it below the fold, each with a strict security policy. */
async function publish(code: string, baseURL: string): Promise<string> {
  const setpoint = await serve(({ url = '' }, response) =>
    get(new URL(url, baseURL), (file) =>
      file.pipe(response.writeHead(200, { ...file.headers, 'content-security-policy': POLICY })),
    ),
  )
  const origin = `http://127.0.0.1:${setpoint}/`
  const gap = '<br>'.repeat(60)
  const article = await serve((_, response) =>
    response
      .writeHead(200, {
        'content-type': 'text/html',
        'content-security-policy': `default-src 'none'; frame-src ${origin}`,
      })
      .end(`<!doctype html><input autofocus>${gap}${code.replace(baseURL, origin)}${gap}`),
  )
  return `http://localhost:${article}/`
}

/**
 * Lists every access to a storage API in `window.storageAccesses`. The test cannot inspect the storage itself, because
 * a browser that blocks third-party cookies denies it to cross-site frames.
 */
function recordStorageAccesses(): void {
  const storageAccesses: string[] = []
  Object.assign(window, { storageAccesses })
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'serviceWorker']) {
    const owner = name === 'serviceWorker' ? Navigator.prototype : window
    const original = Object.getOwnPropertyDescriptor(owner, name)?.get
    Object.defineProperty(owner, name, {
      get() {
        storageAccesses.push(name)
        return original?.call(this)
      },
    })
  }
}

test.use({ serviceWorkers: 'allow' })

test('the embed code runs cross-site under strict security policies without affecting the host page', async ({
  page,
  baseURL,
}) => {
  await page.goto('./#/circuit-breaker?at=1000')
  await page.getByRole('button', { name: 'Share' }).click()
  await expandShare(page)
  await page.getByRole('button', { name: 'Embed in a page' }).click()
  await page.getByRole('switch', { name: 'Open paused at the current time' }).click()
  const errors = collectErrors(page)
  await page.addInitScript(recordStorageAccesses)
  await page.goto(await publish(await page.getByLabel('Code', { exact: true }).inputValue(), baseURL!))
  const host = () =>
    page.evaluate(() => ({ top: scrollY, historyLength: history.length, focus: document.activeElement?.tagName }))
  const { historyLength } = await host()
  const figure = page.frameLocator('iframe')
  const play = figure.locator('.play-button')
  await expect(play).toHaveAttribute('aria-label', 'Play')
  await page.keyboard.type(' .')
  await expect(page.locator('input')).toHaveValue(' .')
  expect(await host()).toEqual({ top: 0, historyLength, focus: 'INPUT' })

  await page.locator('iframe').scrollIntoViewIfNeeded()
  const { top } = await host()
  // By then a lab would have registered its service worker.
  await expect(play).toHaveAttribute('aria-label', 'Pause')
  await runUntil(page.frames()[1]!, figure.locator('.caption', { hasText: /the breaker (re)?opened/ }))
  expect(await host()).toEqual({ top, historyLength, focus: 'INPUT' })
  await figure.locator('.diagram-window').hover()
  await page.mouse.wheel(0, -2000)
  await expect(play).toHaveAttribute('aria-label', 'Play')
  await figure.locator('.fault-button:visible').click()
  await expect(play).toHaveAttribute('aria-label', 'Pause')
  await expect(figure.locator('.fault-button:visible')).toHaveAccessibleName(/^Take backend down/)
  await figure.locator('.headline').click()
  await page.keyboard.press('Space')
  await expect(play).toHaveAttribute('aria-label', 'Play')

  expect(await play.evaluate(() => Reflect.get(window, 'storageAccesses'))).toEqual([])
  const [lab] = await Promise.all([page.context().waitForEvent('page'), figure.getByRole('link').click()])
  await expect(lab.getByTestId('clock')).toHaveText((await figure.getByTestId('clock').textContent()) ?? '')
  await lab.getByRole('button', { name: 'Expand' }).click()
  await expect(lab.locator('.metric strong')).toHaveText(await figure.locator('.metric strong').allTextContents())
  expect(await host()).toMatchObject({ historyLength })
  expect(errors).toEqual([])
})

test('the smallest embed is accessible, shares its position, and reports a URL without a lab', async ({ page }) => {
  await page.setViewportSize({ width: 480, height: 360 })
  await page.goto('./#/embed/circuit-breaker?at=9000&say=Mine')
  await expect.poll(() => clockOf(page)).toBe(9000)
  await page.getByRole('tab', { name: 'Charts' }).click()
  await expect(page.locator('.chart-row').first()).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByLabel('Link')).toHaveValue(/#\/circuit-breaker.*at=9000.*say=Mine/)
  await page.goto('./#/embed/about')
  await expect(page.getByText('does not name a lab')).toBeVisible()
})

test('an embedded comparison shows its first run with its sliders and links to both runs', async ({ page }) => {
  await page.goto('./#/embed/circuit-breaker?at=1000&versus=arrivalRate=5')
  await expect.poll(() => clockOf(page)).toBe(1000)
  await expect(page.getByText('First run only')).toBeVisible()
  await expect(page.locator('.load-and-fault .number-field input').first()).toHaveValue('10')
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByLabel('Link')).toHaveValue(/versus=arrivalRate=5/)
})
