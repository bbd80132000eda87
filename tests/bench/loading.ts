import { type Browser, chromium } from '@playwright/test'
import { preview } from 'vite'
import { openFirstPicture } from '../../e2e/first-picture.ts'
import { dist } from '../../e2e/site.ts'
import { installedBrowser } from '../../src/tooling/browser.mjs'
import { build, isBuilt } from '../../src/tooling/build.mjs'
import { gzippedSize } from '../../src/tooling/size.mjs'
import { NETWORK } from './slow-visit.ts'
import { median, plain, printTable } from './table.ts'

const ROUTES = ['', 'circuit-breaker?lesson=1', 'distributed-lock?lesson=1', 'distributed-lock/play', 'system']

/** Measures first visits on a slow connection, with gzip and HTTP/1.1. E2E_DIST selects another build. */
export async function reportLoading(rounds: number, routes: readonly string[]): Promise<void> {
  if (!process.env['E2E_DIST'] && !isBuilt() && !(await build()))
    throw new Error('The site could not be built; the reason is above.')
  // The worker reuses the page's files, as on any host that allows caching.
  const headers = { 'Cache-Control': 'max-age=600' }
  const server = await preview({
    logLevel: 'warn',
    build: { outDir: dist },
    preview: { port: 0, host: '127.0.0.1', headers },
  })
  const executablePath = installedBrowser()
  const browser = await chromium.launch(executablePath ? { executablePath } : {})
  try {
    const rows = [['page', 'files', 'gzipped, kB', 'first text, ms', 'first picture, ms', 'whole page, ms']]
    for (const route of routes.length > 0 ? routes : ROUTES) {
      const visits: (readonly number[])[] = []
      for (let round = 0; round < rounds; round += 1)
        visits.push(await visit(browser, `${server.resolvedUrls?.local[0]}#/${route}`))
      rows.push([`#/${route}`, ...visits[0]!.map((_, column) => plain(median(visits.map((row) => row[column]!))))])
    }
    printTable(`Until the first picture, at 1.6 Mbit/s and 150 ms with an empty cache, median of ${rounds}`, rows)
  } finally {
    await browser.close()
    await server.close()
  }
}

/** Returns one row of the table. The page is whole when no area waits any more. */
async function visit(browser: Browser, address: string): Promise<readonly number[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', NETWORK)
  const { files, time } = await openFirstPicture(page, address)
  const whole = await page.waitForFunction(
    () => !document.querySelector('.diagram-wait, .diagram:not(:has(.d-drawing))') && performance.now(),
  )
  const text = await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN)
  const times = [text, time, Number(await whole.jsonValue())]
  await page.close()
  return [files.length, files.reduce((sum, file) => sum + gzippedSize(dist, file), 0) / 1000, ...times]
}
