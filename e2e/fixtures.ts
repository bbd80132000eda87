import { type BrowserContext, test as base, type Page } from '@playwright/test'
import { installClock } from './lockstep.ts'

/** A page that consecutive tests share. */
interface SharedPage {
  readonly page: Page
  /** The options of its context, as JSON. */
  readonly options: string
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

async function openSharedPage(context: BrowserContext, options: string): Promise<SharedPage> {
  await installClock(context)
  const page = await context.newPage()
  const shared: SharedPage = { page, options, scripts: [], isSpent: false }
  const spend = (): void => {
    shared.isSpent = true
  }
  afterEachCall(page, 'addInitScript', (script) => shared.scripts.push(script))
  for (const method of ['route', 'exposeFunction']) afterEachCall(page, method, spend)
  for (const method of ['route', 'addInitScript', 'grantPermissions', 'newCDPSession', 'setOffline'])
    afterEachCall(context, method, spend)
  context.on('page', spend)
  return shared
}

/** Leaves the site, and deletes what it has stored. */
async function reset({ page, scripts }: SharedPage): Promise<void> {
  await Promise.all(scripts.splice(0).map((script) => script.dispose()))
  for (const event of ['console', 'pageerror', 'request', 'dialog']) page.removeAllListeners(event)
  await page.evaluate(() => {
    // The page saves its run as it is left.
    Storage.prototype.setItem = () => undefined
    localStorage.clear()
    sessionStorage.clear()
  })
  await page.goto('about:blank')
  await page.mouse.up()
  await page.mouse.move(-1, -1)
}

/** Playwright's `test`, with playback in lockstep. It is for tests of loading, which need an empty cache. */
export const testUncached = base.extend({
  async context({ context }, use) {
    await installClock(context)
    await use(context)
  },
})

/**
 * Like `testUncached`, except that consecutive tests share a page, so that the site's scripts are already downloaded and
 * compiled. Each test still starts on a blank page with empty storage.
 */
export const test = base.extend<object, { slot: { shared?: SharedPage | undefined } }>({
  slot: [({ browser: _ }, use) => use({}), { scope: 'worker' }],
  async context({ browser, slot, viewport, colorScheme, reducedMotion, hasTouch, isMobile, permissions }, use, info) {
    const options = JSON.stringify([viewport, colorScheme, reducedMotion, hasTouch, isMobile, permissions])
    if (slot.shared?.options !== options) {
      await slot.shared?.page.context().close()
      // A new context takes the options of the current test.
      slot.shared = await openSharedPage(await browser.newContext(), options)
    }
    const { shared } = slot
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
    slot.shared = undefined
    await shared.page.context().close()
  },
  page: ({ context }, use) => use(context.pages()[0]!),
})
