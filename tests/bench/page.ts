import type { Browser, BrowserContext, Page } from '@playwright/test'
import { skipPausePoints } from '../../e2e/page.ts'
import { clockOf, memoryOf, onSite } from './site.ts'
import { policies, treeSpec } from './system.ts'
import { median, plain, printTable, quantile } from './table.ts'

/** Measurements collected in the page by a script that is injected before the app loads. */
interface PageTimings {
  /** Milliseconds from navigation until the first event was shown. */
  firstEventAt: number
  frames: number[]
  tasks: number[]
  pressedAt: number
  shown: number
  /** Starts recording clock changes. It observes every DOM mutation, which lowers the frame rate. */
  watch: () => void
}

declare global {
  interface Window {
    timings: PageTimings
  }
}

const LAB = '#/circuit-breaker/outage'
const GOSSIP = '#/gossip/rumor?nodes=10000'
const HERD = '#/thundering-herd/publish'
const PLAY = 10_000
const TEN_MINUTES = 600_000
const HOUR = 3_600_000
const SEEKS = 30
const COLD = 3
const WARM = 9
const GRAPH_ROUNDS = 3
/** Time to let the browser settle after it opens a tab. */
const SETTLE_TIME = 2000

/** Benchmarks the built site in a browser. Frame rates are only meaningful on an idle machine. */
export async function reportPage(): Promise<void> {
  await onSite(async (browser, site) => {
    await measure(browser, `${site}${LAB}`)
    await measureLargeRun(browser, `${site}${GOSSIP}`, '10,000 nodes of the gossip lab')
    await measureLargeRun(browser, `${site}${HERD}`, '10,000 clients on one key')
    await measureLesson(browser, site)
    await measureCluster(browser, site)
    await measureSystem(browser, site)
    await measureGraph(browser, site)
  })
}

/** Runs only the comparison of the system graph with the breaker lab. */
export const reportGraph = (): Promise<void> => onSite(measureGraph)

async function measure(browser: Browser, address: string): Promise<void> {
  const cold: number[] = []
  for (let i = 0; i < COLD; i += 1) {
    const fresh = await createContext(browser)
    cold.push(await timeToFirstEvent(fresh, address))
    await fresh.close()
  }
  const context = await createContext(browser)
  const warm: number[] = []
  for (let i = 0; i <= WARM; i += 1) warm.push(await timeToFirstEvent(context, address))
  const page = await context.newPage()
  await page.goto(address)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  const playing = await play(page, '100')
  const early = await memoryAfter(page, TEN_MINUTES)
  await pause(page)
  const seeks = await seek(page)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  const late = await memoryAfter(page, HOUR)
  await play(page, '1000')
  const middle = await memoryAfter(page, 5 * HOUR)
  const last = await memoryAfter(page, 10 * HOUR)
  const cached = await measureOfflineCache(page)
  await context.close()
  printTable(`The built page in ${browser.browserType().name()} ${browser.version()}`, [
    ['what', 'measured', 'goal'],
    [`first event in an open tab, empty cache, ms, median of ${COLD}`, plain(median(cold)), '2,500'],
    [`… warm cache, ms, median of ${WARM}`, plain(median(warm.slice(1))), '1,000'],
    [`… slowest of ${WARM}`, plain(Math.max(...warm.slice(1))), '–'],
    ...frameRows(playing, 'at 100×'),
    ['a seek in a run of ten minutes, median, ms', plain(median(seeks)), '100'],
    ['… 90th percentile, ms', plain(quantile(seeks, 0.9)), '100'],
    ['memory after ten minutes of virtual time, worker included, MB', plain(early / 1e6), '–'],
    ['memory after an hour of virtual time, MB', plain(late / 1e6), '–'],
    ['memory after five hours, MB', plain(middle / 1e6), '–'],
    ['memory after ten hours, MB', plain(last / 1e6), 'as after five'],
    ['offline cache, files', plain(cached.length), '–'],
    ['offline cache, MB', plain(cached.reduce((sum, bytes) => sum + bytes, 0) / 1e6), '7.3'],
  ])
}

/** Measures a lab with 10,000 nodes or clients at normal speed. */
async function measureLargeRun(browser: Browser, address: string, title: string): Promise<void> {
  const context = await createContext(browser)
  const page = await context.newPage()
  await page.waitForTimeout(SETTLE_TIME)
  await page.goto(address)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  const first = await play(page, '1')
  await waitForPrecache(page)
  await page.goto('about:blank')
  await page.goto(address)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  const playing = await play(page, '1')
  await pause(page)
  const seeks = await seek(page)
  await context.close()
  printTable(title, [
    ['what', 'measured', 'goal'],
    ...frameRows(playing, 'at 1×'),
    ['frames per second on a first visit, while the offline copy loads', plain(first.rate), '60'],
    ['a seek, median, ms', plain(median(seeks)), '300'],
    ['… 90th percentile, ms', plain(quantile(seeks, 0.9)), '300'],
  ])
}

/** Measures a lesson step that draws two runs, and the same run alone in Play. */
async function measureLesson(browser: Browser, address: string): Promise<void> {
  const context = await createContext(browser)
  const page = await context.newPage()
  await page.goto(`${address}#/circuit-breaker?lesson=4`)
  await waitForPrecache(page)
  await page.locator('.lesson-step[data-phase="at"]').waitFor()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  const both = await countFrames(page)
  await page.getByRole('button', { name: 'Open in Play' }).click()
  const alone = await countFrames(page)
  await context.close()
  printTable('A lesson step', [
    ['what', 'measured', 'goal'],
    ...frameRows(both, 'two runs'),
    ...frameRows(alone, 'one run in Play'),
  ])
}

/** Ten services at 1,000 requests per second. Memory is read after ten simulated minutes. */
async function measureSystem(browser: Browser, address: string): Promise<void> {
  const context = await createContext(browser)
  const page = await context.newPage()
  await page.goto(`${address}#/system?spec=${encodeURIComponent(treeSpec(1000, policies))}`)
  await page.getByRole('button', { name: /^Service s9/ }).waitFor()
  await waitForPrecache(page)
  const playing = await play(page, '1')
  await page.getByLabel('Speed').selectOption('100')
  const memory = await memoryAfter(page, TEN_MINUTES)
  await context.close()
  printTable('A system of ten services at 1,000 requests/s', [
    ['what', 'measured', 'goal'],
    ...frameRows(playing, 'at 1×'),
    ['memory after ten minutes of virtual time, MB', plain(memory / 1e6), '300'],
  ])
}

/** Plays the breaker lab and a system of 30 services in turn, so that both see the same load on the machine. */
async function measureGraph(browser: Browser, site: string): Promise<void> {
  const spec = encodeURIComponent(treeSpec(100, policies, 30))
  const context = await createContext(browser, 'block')
  const rateOf = async (fragment: string, drawn: string): Promise<number> => {
    const page = await context.newPage()
    await page.goto(`${site}${fragment}`)
    await page.locator(drawn).first().waitFor()
    await page.getByRole('button', { name: 'Pause', exact: true }).waitFor()
    const { rate } = await play(page, '1')
    await page.close()
    return rate
  }
  const rounds: (readonly [lab: number, system: number])[] = []
  for (let round = 0; round < GRAPH_ROUNDS; round += 1)
    rounds.push([await rateOf(LAB, '.d-drawing'), await rateOf(`#/system?spec=${spec}`, '.graph-node')])
  await context.close()
  printTable(`A system of 30 services at 100 requests/s, at 1×, median of ${GRAPH_ROUNDS}`, [
    ['what', 'measured', 'goal'],
    ['frames per second of the breaker lab', plain(median(rounds.map(([lab]) => lab))), '60'],
    ['frames per second of the system', plain(median(rounds.map(([, system]) => system))), '60'],
    ['ratio', median(rounds.map(([lab, system]) => system / lab)).toFixed(2), '0.9'],
  ])
}

/** Waits until the service worker has all files. */
const waitForPrecache = (page: Page): Promise<boolean> =>
  page.evaluate(() => navigator.serviceWorker.ready.then(Boolean))

/** Returns the size in bytes of each file that the service worker has stored. */
async function measureOfflineCache(page: Page): Promise<readonly number[]> {
  await waitForPrecache(page)
  return page.evaluate(async () => {
    const cache = await caches.open((await caches.keys())[0]!)
    return Promise.all((await cache.matchAll()).map(async (response) => (await response.blob()).size))
  })
}

/** Five Raft nodes at maximum speed. The link includes a position so that the preset does not pause the run. */
async function measureCluster(browser: Browser, address: string): Promise<void> {
  const context = await createContext(browser)
  const page = await context.newPage()
  await page.goto(`${address}#/split-brain?at=20000`)
  await waitForPrecache(page)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  const playing = await play(page, '1000')
  const before = await clockOf(page)
  const since = performance.now()
  await page.waitForTimeout(3000)
  const reached = ((await clockOf(page)) - before) / (performance.now() - since)
  await context.close()
  printTable('Split brain with five nodes', [
    ['what', 'measured', 'goal'],
    ...frameRows(playing, 'at 1,000×'),
    ['speed reached, ×', plain(reached), '1,000'],
  ])
}

interface FrameStats {
  readonly rate: number
  readonly longest: number
  readonly tasks: number
}

const frameRows = ({ rate, longest, tasks }: FrameStats, speed: string): readonly string[][] => [
  [`frames per second while playing ${speed}`, plain(rate), '60'],
  [`longest task while playing ${speed}, ms`, longest === 0 ? 'under 50' : plain(longest), '50'],
  ['tasks over 50 ms in ten seconds', String(tasks), '0'],
]

/** Injected before the app's scripts. Records frames, long tasks, the first event and input latency. */
function instrumentPage(): void {
  const changed = new MutationObserver((changes) => {
    const clock = document.querySelector('[data-testid="clock"]')
    if (clock && changes.some(({ target }) => clock.contains(target))) timings.shown = performance.now()
  })
  const watch = (): void => changed.observe(document, { subtree: true, childList: true, characterData: true })
  const timings: PageTimings = { firstEventAt: 0, frames: [], tasks: [], pressedAt: 0, shown: 0, watch }
  window.timings = timings
  const frame = (time: number): void => {
    timings.frames.push(time)
    requestAnimationFrame(frame)
    if (timings.firstEventAt > 0) return
    const event = document.querySelector('[data-testid="clock"]')?.getAttribute('data-event')
    if (Number(event) > 0) timings.firstEventAt = performance.now()
  }
  requestAnimationFrame(frame)
  const observer = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) timings.tasks.push(duration)
  })
  observer.observe({ type: 'longtask' })
  addEventListener('pointerdown', () => void Object.assign(timings, { pressedAt: performance.now() }), {
    capture: true,
  })
}

/** Creates an instrumented browser context with an empty cache. */
export async function createContext(
  browser: Browser,
  serviceWorkers: 'allow' | 'block' = 'allow',
): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers })
  await context.addInitScript(instrumentPage)
  await skipPausePoints(context)
  return context
}

/** Returns the milliseconds from navigation in an open tab until the first event is shown. */
async function timeToFirstEvent(context: BrowserContext, address: string): Promise<number> {
  const page = await context.newPage()
  await page.waitForTimeout(SETTLE_TIME)
  await page.goto(address)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  const firstEventAt = await page.evaluate(() => window.timings.firstEventAt)
  await page.close()
  return firstEventAt
}

export async function play(page: Page, speed: string): Promise<FrameStats> {
  await page.getByLabel('Speed').selectOption(speed)
  return countFrames(page)
}

async function countFrames(page: Page): Promise<FrameStats> {
  await page.waitForTimeout(3000)
  await page.evaluate(() => void Object.assign(window.timings, { frames: [], tasks: [] }))
  await page.waitForTimeout(PLAY)
  const { frames, tasks } = await page.evaluate(() => window.timings)
  const span = (frames.at(-1) ?? NaN) - (frames[0] ?? NaN)
  return { rate: ((frames.length - 1) / span) * 1000, longest: Math.max(0, ...tasks), tasks: tasks.length }
}

/** Bytes used by the page and its worker once the clock passes a given time. */
async function memoryAfter(page: Page, time: number): Promise<number> {
  while ((await clockOf(page)) < time) await page.waitForTimeout(500)
  return memoryOf(page)
}

async function pause(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await page.waitForTimeout(500)
}

/** Clicks across the played part of the timeline and measures the milliseconds until each seek completes. */
async function seek(page: Page): Promise<readonly number[]> {
  const strip = page.getByRole('slider', { name: 'Position in the run' })
  const box = await strip.boundingBox()
  if (!box) throw new Error('The timeline is not visible')
  const [played, whole] = await Promise.all(['now', 'max'].map((name) => strip.getAttribute(`aria-value${name}`)))
  const reach = 0.9 * (Number(played) / Number(whole))
  await page.evaluate(() => window.timings.watch())
  const times: number[] = []
  for (let i = 0; i < SEEKS; i += 1) {
    // Golden ratio steps spread evenly over the timeline without repeating.
    const fraction = (i * 0.618034) % 1
    await page.mouse.click(box.x + box.width * (0.05 + reach * fraction), box.y + box.height / 2)
    await page.waitForTimeout(400)
    times.push(await page.evaluate(() => window.timings.shown - window.timings.pressedAt))
  }
  return times.filter((time) => time > 0)
}
