import { expect, type Page } from '@playwright/test'
import { testUncached as test } from './fixtures.ts'
import { findBudget, openWithinBudget } from './loading-budget.ts'
import { runFor, runUntil } from './lockstep.ts'
import { button, collectErrors, waitForLab } from './page.ts'
import { LAPTOP, PHONE } from './windows.ts'

/** Holds back the responses for some files, and returns the function that lets them load. */
async function holdFiles(page: Page, pattern: string | RegExp): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route(pattern, (route) => promise.then(() => route.continue()))
  return resolve
}

// Each lab's journey checks the budget of the route that it opens.
for (const route of ['#/', '#/system']) {
  test(`${route} requests only the files of its budget before its first picture`, async ({ page }) => {
    const errors = collectErrors(page)
    await openWithinBudget(page, route)
    expect(errors).toEqual([])
  })
}

test('Play draws its diagram from the first download, which precedes the columns and the fonts', async ({ page }) => {
  const play = '#/circuit-breaker/play'
  const { following } = findBudget(play)
  expect(following.join(), 'the columns need no chunk of jobs or panels').not.toMatch(/\/(jobs-shared|panels)-/)
  const columns: string[] = []
  page.on('request', (request) => following.some((file) => request.url().endsWith(file)) && columns.push(request.url()))
  await page.route(/\.woff2$|\.machine-.*\.json$/, () => undefined)
  const started = page
    .locator('#root .skip-link')
    .first()
    .waitFor({ state: 'attached' })
    .then(() => [...columns])
  await page.route('**/lab-circuit-breaker-*.js', (route) => started.then(() => route.continue()))
  await openWithinBudget(page, play)
  expect(await started, 'columns that were requested while the lab was still loading').toEqual([])
  await expect(page.locator('.overview-diagram .d-current')).toBeVisible()
})

/** The page's own half of a chunk, without its stylesheet and the half that it shares with the worker. */
const pageScript = (name: string): RegExp => new RegExp(`/${name}-[\\w-]{7}\\.js$`)

test('the worker’s files download with the shell, and the code that draws the run follows it', async ({ page }) => {
  const release = await holdFiles(page, pageScript('shell'))
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await page.goto('./#/circuit-breaker/play?at=1000', { waitUntil: 'commit' })
  const ofWorker = findBudget('#/circuit-breaker/play').files.filter((file) => /-shared-|\/entry-/.test(file))
  await expect.poll(() => ofWorker.filter((file) => !requested.some((url) => url.endsWith(file)))).toEqual([])
  expect(requested.filter((url) => pageScript('(stage|diagram)').test(url))).toEqual([])
  release()
  await waitForLab(page)
})

for (const file of ['', 'circuit-breaker.html']) {
  test(`./${file}: a playing link opens before its picture has arrived, and plays only once it is shown`, async ({
    page,
  }) => {
    await page.addInitScript(() => {
      const { postMessage } = Worker.prototype
      Worker.prototype.postMessage = function (this: Worker, message) {
        if (message.request) document.documentElement.setAttribute(`data-sent-${message.request.kind}`, '')
        postMessage.call(this, message)
      }
    })
    const release = await holdFiles(page, pageScript('stage'))
    await page.goto(`./${file}#/circuit-breaker/play?acts=3000:kill&at=8000&playing=true`, { waitUntil: 'commit' })
    await page.locator('html[data-sent-open][data-plays]').waitFor({ state: 'attached' })
    await runFor(page, 300)
    const stepped = page.locator('html[data-sent-go]')
    await expect(stepped).toHaveCount(0)
    release()
    await expect(page.locator('.overview-diagram .d-current')).toBeVisible()
    await runUntil(page, stepped)
  })
}

test('Play’s fonts wait for the column of its charts', async ({ page }) => {
  await page.addInitScript(() => {
    new MutationObserver(() => {
      const root = document.documentElement
      if (root.hasAttribute('data-picture-first')) return
      root.dataset['chartsAtRelease'] ??= String(document.querySelector('#root .chart-area') !== null)
    }).observe(document, { subtree: true, attributeFilter: ['data-picture-first'] })
  })
  await page.goto('./#/circuit-breaker/play?at=3000')
  await expect(page.locator('html')).toHaveAttribute('data-charts-at-release', 'true')
})

test('a press on an arrow selects it, even if the font redraws the diagram before the release', async ({ page }) => {
  const release = await holdFiles(page, /\.woff2$/)
  await page.goto('./#/circuit-breaker/play?acts=3000:kill&at=8000')
  await page.locator('.fault-button').first().waitFor()
  const label = page.locator('#view .diagram .d-label[data-part$="closes"]')
  await label.hover()
  await page.mouse.down()
  const pressed = await label.elementHandle()
  release()
  await page.waitForFunction((element) => !element?.isConnected, pressed)
  await page.mouse.up()
  await expect(button(page, 'Make it happen')).toBeVisible()
})

for (const size of [LAPTOP, PHONE]) {
  for (const route of ['circuit-breaker/play', 'circuit-breaker?lesson=2']) {
    test(`${route}: playback has its height before its timeline loads, at a width of ${size.width} px`, async ({
      page,
    }) => {
      await page.setViewportSize(size)
      const release = await holdFiles(page, '**/assets/workbench-*.js')
      await page.goto(`./#/${route}`, { waitUntil: 'commit' })
      const bar = page.locator('#root .playback')
      const timeline = bar.getByRole('slider')
      await bar.waitFor()
      const { height } = (await bar.boundingBox())!
      await expect(timeline).toHaveCount(0)
      release()
      await timeline.waitFor()
      expect((await bar.boundingBox())!.height).toBe(height)
    })
  }
}

for (const [query, guides] of [
  ['at=1000', 1],
  ['failuresToOpen=7&at=1000', 0],
] as const) {
  test(`?${query} has its band’s height before the guide loads`, async ({ page }) => {
    const release = await holdFiles(page, '**/assets/GuideBar-*.js')
    await page.goto(`./#/circuit-breaker/play?${query}`, { waitUntil: 'commit' })
    await waitForLab(page)
    const band = await page.locator('#root .band').boundingBox()
    release()
    await expect(page.locator('#root .guide-main')).toHaveCount(guides)
    expect(await page.locator('#root .band').boundingBox()).toEqual(band)
  })
}

for (const gesture of ['focus', 'hover'] as const) {
  test(`a setting shows its help after a ${gesture} that came before the tooltips had loaded`, async ({ page }) => {
    const release = await holdFiles(page, '**/assets/Tooltip-*.js')
    await page.goto('./#/circuit-breaker/play?at=1000', { waitUntil: 'commit' })
    await page.locator('#root [data-param="arrivalRate"]').getByRole('slider')[gesture]()
    await expect(page.locator('.hint')).toHaveCount(0)
    release()
    await expect(page.locator('.hint')).toContainText('Requests sent per second')
  })
}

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

/** Opens an address without the application's script, and returns the function that lets it load. */
async function openPoster(page: Page, address: string): Promise<() => void> {
  const release = await holdFiles(page, '**/assets/index-*.js')
  await page.goto(address, { waitUntil: 'commit' })
  await expect(page.locator('.poster')).toBeVisible()
  return release
}

for (const [address, place] of [
  ['./', '.showcase-diagram'],
  ['./circuit-breaker.html#/circuit-breaker/play?failuresToOpen=7&at=1000', '.overview-diagram'],
] as const) {
  test(`${address} shows its diagram in its final place before the application, and keeps a press`, async ({
    page,
  }) => {
    const errors = collectErrors(page)
    const release = await openPoster(page, address)
    const drawing = page.locator('.poster .d-drawing')
    await expect(drawing).toContainText('Half-open')
    await expect(drawing.locator('.d-current, .d-lit')).toHaveCount(0)
    const before = (await drawing.boundingBox())!
    const isHome = address === './'
    if (!isHome) await expect(drawing, 'a label that the link changes').not.toContainText('5 of 10')
    await button(page, isHome ? 'Help' : 'Share').click()
    release()
    await expect(page.getByRole('dialog')).toBeVisible()
    const live = page.locator(`${place} .diagram .d-drawing`)
    await expect(live).toBeVisible()
    await expect(page.locator('.poster, .poster-diagram')).toHaveCount(0)
    const after = (await live.boundingBox())!
    for (const key of ['x', 'y', 'width'] as const) expect(Math.abs(after[key] - before[key]), key).toBeLessThan(3)
    expect(errors).toEqual([])
  })
}

for (const [lab, size] of [
  ['circuit-breaker', LAPTOP],
  ['circuit-breaker', PHONE],
  ['distributed-lock', PHONE],
] as const) {
  test(`${lab}: the poster keeps the band’s room at a width of ${size.width} px`, async ({ page }) => {
    await page.setViewportSize(size)
    const release = await openPoster(page, `./${lab}.html#/${lab}/play`)
    const before = (await page.locator('.poster .d-drawing').boundingBox())!
    release()
    await page.locator('.guide-main').waitFor()
    const live = page.locator('.overview-diagram .diagram .d-drawing')
    await expect.poll(async () => Math.abs((await live.boundingBox())!.y - before.y)).toBeLessThan(3)
  })
}

test('a link into gossip’s incident has the members’ diagram from its first response on', async ({ page }) => {
  await page.route(/\.woff2$|\.members-.*\.json$/, () => undefined)
  const release = await openPoster(page, './gossip.html#/gossip/play?acts=2000:crash&at=4000')
  await expect(page.locator('.poster .d-drawing')).toContainText('Suspect')
  await expect(page.locator('.poster .d-mark-fill').first()).not.toHaveCSS('fill', 'rgb(0, 0, 0)')
  release()
  await expect(page.locator('.diagram .d-drawing')).toContainText('Suspect')
})

test('the picture has its final size when it replaces the poster', async ({ page }) => {
  await page.setViewportSize(PHONE)
  // The poster waits only 250 ms for the live diagram. On a busy machine, that wait would end before the picture is
  // final.
  await page.addInitScript(() => {
    const wait = window.setTimeout.bind(window)
    const waitLonger = (work: () => void, ms?: number, ...rest: unknown[]) =>
      wait(work, ms === 250 ? 30_000 : ms, ...rest)
    Object.assign(window, { setTimeout: waitLonger })
  })
  const release = await openPoster(page, './circuit-breaker.html#/circuit-breaker/play?at=1000')
  const first = page.evaluate(
    () =>
      new Promise((resolve) => {
        const measure = () => resolve(document.querySelector('.scene')?.clientHeight)
        new MutationObserver(() => document.querySelector('.poster') ?? measure()).observe(document.body, {
          childList: true,
        })
      }),
  )
  release()
  await page.locator('.fault-button').first().waitFor()
  expect(await first).toBe(await page.locator('.scene').evaluate((scene) => scene.clientHeight))
})

test('the first command asks for the picture at the link’s position, from a worker that is already loading its lab', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (this: Worker, message) {
      if (message.request?.id === 1) document.documentElement.dataset['first'] = JSON.stringify(message.request)
      postMessage.call(this, message)
    }
  })
  await page.goto('./#/circuit-breaker/play?at=1000')
  const first = JSON.parse((await page.locator('html[data-first]').getAttribute('data-first'))!)
  expect(first).toMatchObject({ kind: 'open', view: expect.any(String), budget: 1500 })
  await expect.poll(() => page.workers()[0]?.evaluate('name')).toBe('circuit-breaker')
})

test('a lab’s file opens that lab, and the address follows the fragment to other files', async ({ page }) => {
  await page.goto('./gossip.html')
  await expect(page).toHaveURL(/\/gossip\.html#\/gossip\/play/)
  await page.getByRole('link', { name: 'Setpoint, home' }).click()
  await expect(page).toHaveURL(/\/index\.html#\/$/)
  await page.getByRole('link', { name: 'Open the playground' }).click()
  await expect(page).toHaveURL(/\/circuit-breaker\.html#\/circuit-breaker\/play/)
})
