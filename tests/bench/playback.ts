import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, CDPSession, Page } from '@playwright/test'
import { preview } from 'vite'
import { clockOf, onSite } from './site.ts'
import { median, plain, printTable } from './table.ts'

const ROUTES = ['circuit-breaker/overload', 'rate-limiting/token-bucket', 'backpressure/slow-consumer']
const SAMPLE_MS = 2000
const SETTLE_MS = 1000

type Figures = Readonly<Record<string, number>>

/** Returns the main thread's CPU milliseconds, and its layouts, per second. */
export async function sampleThread(
  page: Page,
  session: CDPSession,
): Promise<Record<'cpu' | 'script' | 'layouts', number>> {
  const read = async (): Promise<Figures> =>
    Object.fromEntries((await session.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]))
  const before = await read()
  await page.waitForTimeout(SAMPLE_MS)
  const after = await read()
  const rate = (name: string): number => (after[name]! - before[name]!) / (after['Timestamp']! - before['Timestamp']!)
  return { cpu: 1000 * rate('TaskDuration'), script: 1000 * rate('ScriptDuration'), layouts: rate('LayoutCount') }
}

/** Requesting animation frames is itself work for the main thread, so they are counted apart from the CPU time. */
export const countFrames = (page: Page): Promise<number> =>
  page.evaluate(async (span) => {
    const start = performance.now()
    let frames = 0
    for (; performance.now() - start < span; frames += 1) await new Promise(requestAnimationFrame)
    return (1000 * frames) / (performance.now() - start)
  }, SAMPLE_MS)

async function measure(browser: Browser, address: string): Promise<Figures> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.goto(address)
  await page.locator('.chart-row').first().waitFor()
  await page.waitForTimeout(SETTLE_MS)
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first()
  /** A preset pauses itself at its summary, which spoils the sample. */
  const whilePlaying = async <Value>(sample: () => Promise<Value>): Promise<Value> => {
    const start = await clockOf(page)
    const value = await sample()
    if ((await button('Pause').isVisible()) && (await clockOf(page)) > start) return value
    await button('Play').click()
    return whilePlaying(sample)
  }
  const { cpu, script, layouts } = await whilePlaying(() => sampleThread(page, session))
  const frames = await whilePlaying(() => countFrames(page))
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  const throttled = await whilePlaying(() => countFrames(page))
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 })
  await button('Pause').evaluateAll((buttons) => buttons.map((pause) => (pause as HTMLElement).click()))
  await page.waitForTimeout(SETTLE_MS)
  const paused = await sampleThread(page, session)
  await page.close()
  return {
    'CPU ms/s': cpu,
    'Script ms/s': script,
    'Layouts/s': layouts,
    'Frames/s': frames,
    'Frames/s at 4×': throttled,
    'Paused ms/s': paused.cpu,
  }
}

/** Plays each route in this checkout and in another, in turns, and prints the medians. */
export async function reportPlayback(root: string, rounds: number, routes: readonly string[]): Promise<void> {
  if (!existsSync(join(root, 'dist/index.html'))) throw new Error(`${root} has no built site. Run npm run build there.`)
  const other = await preview({ configFile: false, root, preview: { port: 0, host: '127.0.0.1' } })
  await onSite(async (browser, site) => {
    for (const route of routes.length > 0 ? routes : ROUTES) {
      const theirs: Figures[] = []
      const ours: Figures[] = []
      for (let round = 0; round < rounds; round += 1) {
        theirs.push(await measure(browser, `${other.resolvedUrls?.local[0]}#/${route}`))
        ours.push(await measure(browser, `${site}#/${route}`))
      }
      const rows = Object.keys(ours[0] ?? {}).map((name) => {
        const of = (runs: readonly Figures[]): number => median(runs.map((run) => run[name]!))
        return [name, ...[of(theirs), of(ours), of(ours) / of(theirs)].map(plain)]
      })
      printTable(route, [['Main thread', 'Other', 'This', 'Ratio'], ...rows])
    }
  }).finally(() => void other.close())
}
