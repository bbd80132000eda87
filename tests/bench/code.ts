import { readFileSync } from 'node:fs'
import type { Browser } from '@playwright/test'
import { createContext, play } from './page.ts'
import { clockOf, onSite } from './site.ts'
import { median, plain, printTable } from './table.ts'

const SPEEDS = ['1', '100']
/** Milliseconds over which the speed of playback is measured. */
const SPEED_SAMPLE = 2000

interface Playback {
  /** Frames per second. */
  readonly rate: number
  /** Simulated time per wall-clock time. A worker that cannot keep up lowers this, but not the frame rate. */
  readonly reached: number
}

/** Returns each lab's link to the solution of its coding task, under the task's traffic. */
function listSolutionLinks(): readonly (readonly [lab: string, link: string])[] {
  const golden = JSON.parse(readFileSync('tests/golden.json', 'utf8')) as Record<string, { readonly link: string }>
  return Object.entries(golden).flatMap(([name, { link }]) => {
    const [lab = '', run] = name.split('/')
    return run === 'your-code' ? [[lab, link.replace(/&at=[^&]*/, '&at=1000')] as const] : []
  })
}

async function measure(browser: Browser, address: string, speed: string): Promise<Playback> {
  const context = await createContext(browser, 'block')
  const page = await context.newPage()
  await page.goto(address)
  await page.waitForFunction(() => window.timings.firstEventAt > 0)
  // A link with code opens the editor, which costs less to draw.
  await page.getByRole('tab', { name: 'Overview' }).click()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  const { rate } = await play(page, speed)
  const before = await clockOf(page)
  const since = performance.now()
  await page.waitForTimeout(SPEED_SAMPLE)
  const reached = ((await clockOf(page)) - before) / (performance.now() - since)
  await context.close()
  return { rate, reached }
}

/** Plays each coding task's traffic with the built-in mechanism and with its solution as code, in turn. */
export async function reportCode(rounds: number, only: readonly string[]): Promise<void> {
  const rows = [
    ['lab', 'speed', 'built-in, frames per second', 'code', 'ratio (goal 0.9)', 'built-in, speed reached', 'code'],
  ]
  const links = listSolutionLinks().filter(([lab]) => only.length === 0 || only.includes(lab))
  await onSite(async (browser, site) => {
    for (const [lab, link] of links) {
      for (const speed of SPEEDS) {
        const builtIn: Playback[] = []
        const code: Playback[] = []
        for (let round = 0; round < rounds; round += 1) {
          builtIn.push(await measure(browser, `${site}#${link.replace(/&design=[^&]*/, '')}`, speed))
          code.push(await measure(browser, `${site}#${link}`, speed))
        }
        const mediansOf = (key: keyof Playback) => [builtIn, code].map((runs) => median(runs.map((run) => run[key])))
        const [usual = NaN, own = NaN] = mediansOf('rate')
        const figures = [
          plain(usual),
          plain(own),
          (own / usual).toFixed(2),
          ...mediansOf('reached').map((value) => plain(value)),
        ]
        rows.push([lab, `${speed}×`, ...figures])
      }
    }
  })
  printTable('A user’s code against the built-in mechanism', rows)
}
