import { type BrowserContext, type BrowserContextOptions, test as base, expect, type Page } from '@playwright/test'
import { labIds } from '../src/labs/catalog.ts'
import { installClock } from './lockstep.ts'
import { chooseNoStops } from './page.ts'

/** A page that consecutive tests share. */
interface SharedPage {
  readonly page: Page
  /** The init scripts of the current test. */
  readonly scripts: { dispose(): Promise<void> }[]
  /** Set once a test has done something that `reset` does not undo. */
  isSpent: boolean
}

/** Calls `listener` with the result of each call of an asynchronous method. */
function afterEachCall(target: object, method: string, listener: (result: never) => void): void {
  const original = Reflect.get(target, method).bind(target)
  Reflect.set(target, method, async (...args: unknown[]) => {
    const result = await original(...args)
    listener(result as never)
    return result
  })
}

/** A phone's scrollbars take no space, so neither do those of a window that a test has narrowed to a phone's width. */
async function overlayPhoneScrollbars(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('@media (max-width: 479px) { * { scrollbar-width: none !important } }')
    document.adoptedStyleSheets.push(sheet)
  })
}

const routeOf = (address: string): string | undefined => /#\/([^/?]*)/.exec(address)?.[1]

/**
 * The page names its lab's file in the address, so `goto('./#…')` would load the site again. Tests use it to follow a
 * link within the page, which changes only the fragment. A lab stays on screen until the next has loaded, so `goto`
 * waits for that change. Otherwise a test could act on the lab that it meant to leave.
 */
function keepFileOnGoto(context: BrowserContext): void {
  context.on('page', (page) => {
    const goto = page.goto.bind(page)
    page.goto = async (address, options) => {
      if (!address.startsWith('./#') || !page.url().includes('.html')) return goto(address, options)
      const [from = '', to = ''] = [page.url(), address].map(routeOf)
      // All slides have the same title.
      const isOtherLab = from !== to && labIds.includes(to) && !address.includes('slide=')
      const titleToLeave = isOtherLab ? await page.title() : undefined
      const response = await goto(page.url().replace(/#.*/, '') + address.slice(2), options)
      if (titleToLeave) await expect(page).not.toHaveTitle(titleToLeave)
      return response
    }
  })
}

async function openSharedPage(context: BrowserContext): Promise<SharedPage> {
  keepFileOnGoto(context)
  await installClock(context)
  await overlayPhoneScrollbars(context)
  await chooseNoStops(context)
  const page = await context.newPage()
  const shared: SharedPage = { page, scripts: [], isSpent: false }
  const spend = (): void => {
    shared.isSpent = true
  }
  afterEachCall(page, 'addInitScript', (script) => shared.scripts.push(script))
  for (const method of ['route', 'exposeFunction']) afterEachCall(page, method, spend)
  for (const method of ['route', 'addInitScript', 'newCDPSession', 'setOffline']) afterEachCall(context, method, spend)
  return shared
}

/** Closes other tabs, leaves the site, and deletes what it has stored. */
async function reset({ page, scripts }: SharedPage): Promise<void> {
  await Promise.all(scripts.splice(0).map((script) => script.dispose()))
  for (const event of ['console', 'pageerror', 'request', 'dialog']) page.removeAllListeners(event)
  for (const tab of page.context().pages()) {
    await tab.evaluate(() => {
      // The page saves its run as it is left.
      Storage.prototype.setItem = () => undefined
    })
    if (tab !== page) await tab.close()
  }
  await page.context().clearPermissions()
  await page.evaluate(() => {
    localStorage.clear()
    sessionStorage.clear()
  })
  await page.goto('about:blank')
  await page.mouse.up()
  await page.mouse.move(-1, -1)
}

/**
 * Playwright's `test`, with playback in real time. All tests derive from it, because Playwright starts a new process,
 * which loads every lab again, for each set of worker fixtures.
 */
export const testInRealTime = base.extend<object, { pool: Map<string, SharedPage> }>({
  pool: [({ browser: _ }, use) => use(new Map()), { scope: 'worker' }],
})

/** Playwright's `test`, with playback in lockstep, for a user who has never been here. The guide stops the run. */
export const testOnFirstVisit = testInRealTime.extend({
  async context({ context }, use) {
    keepFileOnGoto(context)
    await installClock(context)
    await overlayPhoneScrollbars(context)
    await use(context)
  },
})

/**
 * Like `testOnFirstVisit`, for a user who chose "Play without stops". It is for tests of loading, which need an empty
 * cache.
 */
export const testUncached = testOnFirstVisit.extend({
  async context({ context }, use) {
    await chooseNoStops(context)
    await use(context)
  },
})

/**
 * Like `testUncached`, except that consecutive tests share a page, so that the site's scripts are already downloaded
 * and compiled. Each test still starts on a blank page with only that choice in storage.
 */
export const test = testInRealTime.extend({
  async context({ browser, pool, viewport, colorScheme, reducedMotion, hasTouch, isMobile, permissions }, use, info) {
    // A new context takes these two options from the current test, and they cannot be changed later.
    const device = JSON.stringify({ hasTouch, isMobile })
    // Further tabs have the default options, whichever test came first.
    const defaults: BrowserContextOptions = {
      viewport: info.project.use.viewport ?? null,
      colorScheme: 'light',
      reducedMotion: 'no-preference',
    }
    const shared = pool.get(device) ?? (await openSharedPage(await browser.newContext(defaults)))
    pool.set(device, shared)
    if (permissions) await shared.page.context().grantPermissions(permissions)
    if (viewport) await shared.page.setViewportSize(viewport)
    await shared.page.emulateMedia({ colorScheme, reducedMotion, forcedColors: 'none' })
    await use(shared.page.context())
    // After a failure, Playwright describes the page and then replaces the whole process.
    if (info.status !== 'passed') return
    if (!shared.isSpent)
      await reset(shared).catch(() => {
        shared.isSpent = true
      })
    if (!shared.isSpent) return
    pool.delete(device)
    await shared.page.context().close()
  },
  page: ({ context }, use) => use(context.pages()[0]!),
})
