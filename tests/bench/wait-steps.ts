// What a user does before and during each wait that `waits.ts` times.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { button, eventOf, openSweep, openTool, selectSpeed } from '../../e2e/page.ts'
import { labOf } from '../../src/contract/derive.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { specScenario } from '../../src/scenario/scenario.ts'
import { encodeLink } from '../../src/scenario/sharing/codec.ts'
import { system } from '../../src/system/lab.ts'
import { playPreset, virtualTime } from '../contract/play-session.ts'
import { type Stopwatch, waitForPaint } from './stopwatch.ts'
import { treeSpec } from './system.ts'

/** A new page with an empty cache. `scale` is 1 for the small input and 10 for the large one. */
export interface Visit {
  readonly page: Page
  readonly site: string
  readonly lab: AnyLab
  readonly scale: number
  readonly watch: Stopwatch
}

export interface Wait {
  /** The small input's size, and its unit. A wait without one has a single input. */
  readonly size?: readonly [number, string]
  /** Whether it is timed in each chosen lab. */
  readonly isPerLab?: true
  readonly hasStops?: true
  readonly run: (visit: Visit) => Promise<void>
}

/** A user reads the page for this long before a press, so what the page loads when idle has begun. */
const READING_MS = 2500
/** Seconds of playback. */
const RUN_LENGTH = 30

async function open({ page, site }: Visit, fragment: string, selector = '.chart-row'): Promise<void> {
  await page.goto(`${site}#${fragment}`)
  await page.locator(`body:not(:has(.underway, > .poster)) ${selector}`).first().waitFor()
  await page.waitForTimeout(READING_MS)
}

/** Opens Play, paused. The fault button was pressed 27 s of playback earlier. */
function openIncident(visit: Visit, length = RUN_LENGTH): Promise<void> {
  const { lab, scale } = visit
  const end = length * scale
  const act = `${virtualTime(lab, end - 27)}:${playPreset(lab).fault![0]}`
  return open(visit, `/${lab.id}/play?acts=${act}&at=${virtualTime(lab, end)}`)
}

/** Opens a tree of services, paused 10 s after the last one has become slow. */
function openSystem(visit: Visit): Promise<void> {
  const count = 2 * visit.scale
  const lab = labOf(system, { spec: treeSpec(250 / count, '{ timeout: 2s }', count) })
  const scenario = { ...specScenario(lab), acts: [{ at: 2000, do: `s${count - 1}.slow`, with: { factor: 1000 } }] }
  return open(visit, `${encodeLink({ scenario, breakpoints: [] }, lab)}&at=12000`, '[data-node]')
}

/** Pastes as soon as the home page's run is live, and starts the imported run as soon as its settings are there. */
async function paste({ page, site, watch }: Visit, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto(site, { waitUntil: 'domcontentloaded' })
  await waitForPaint(page, 'body:not(:has(> .poster)) .import-line')
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await watch.start(() => page.keyboard.press('ControlOrMeta+v'))
  await watch.untilShown('first limit', '.entry-limits li')
  const start = 'dialog .primary:enabled'
  await watch.untilShown('settings', start)
  await page.locator(start).press('Enter')
  await watch.untilShown('first result in the lab', '.breaking-point')
}

const PROBE = /```yaml\n(.*?) *```/s.exec(readFileSync('README.md', 'utf8'))![1]!
const DEPLOYMENT = readFileSync('tests/scenario/config/files/deployment.yaml', 'utf8')

const repeatDeployment = (count: number): string =>
  Array.from({ length: count }, (_, index) => DEPLOYMENT.replaceAll('checkout', `checkout${index}`)).join('---\n')

export const waits: Readonly<Record<string, Wait>> = {
  paste: { run: (visit) => paste(visit, PROBE) },
  manifests: { size: [1, 'Deployments'], run: (visit) => paste(visit, repeatDeployment(visit.scale)) },
  stop: {
    isPerLab: true,
    hasStops: true,
    async run(visit) {
      const { lab, page, watch } = visit
      await open(visit, `/${lab.id}/play`)
      // At this speed, playing up to the stop is a small part of the wait.
      await selectSpeed(page, '50')
      await watch.start(() => page.locator('.fault-button').first().click())
      await watch.untilShown('sentence', '.guide-sentence')
    },
  },
  why: {
    size: [RUN_LENGTH, 's'],
    isPerLab: true,
    async run(visit) {
      await openIncident(visit)
      await visit.watch.start(() => button(visit.page, 'Why?').click())
      await visit.watch.untilShown('answer', '.why-heading')
      await visit.watch.untilShown('chapters', '.story-chapters')
    },
  },
  comparison: {
    size: [RUN_LENGTH, 's'],
    isPerLab: true,
    async run(visit) {
      await openIncident(visit)
      await visit.watch.start(() => visit.page.locator('.without-switch').getByRole('switch').first().click())
      await visit.watch.untilShown('verdict', '.comparison-sentence[data-kind]')
    },
  },
  seek: {
    size: [600, 's'],
    isPerLab: true,
    async run(visit) {
      const { page, watch } = visit
      await openIncident(visit, 600)
      const moved = `body:not(:has(.underway)) [data-testid="clock"]:not([data-event="${await eventOf(page)}"])`
      const { height, width, x, y } = (await page.getByRole('slider', { name: 'Position in the run' }).boundingBox())!
      await watch.start(() => page.mouse.click(x + 0.37 * width, y + height / 2))
      await watch.untilShown('picture', moved)
    },
  },
  sweep: {
    size: [40, 'runs'],
    async run(visit) {
      const { page, scale, watch } = visit
      await open(visit, `/circuit-breaker?trial=seeds=${5 * scale};until=60000&at=0`)
      await openSweep(page)
      await page.getByLabel('Vary', { exact: true }).selectOption('openWait')
      await watch.start(() => button(page, `Start ${40 * scale} runs`).click())
      await watch.untilShown('first result', '.band-cell')
      await watch.untilShown('all results', 'dialog', 'runs done')
    },
  },
  check: {
    async run(visit) {
      const { page, watch } = visit
      await open(visit, '/course', 'main a')
      await page.getByRole('link', { name: 'Task 1.3' }).click()
      await button(page, 'Check').waitFor()
      await page.waitForTimeout(READING_MS)
      await watch.start(() => button(page, 'Check').click())
      await watch.untilShown('verdict', '.task-verdict')
    },
  },
  'weak-points': {
    size: [2, 'services'],
    async run(visit) {
      const { page, watch } = visit
      await openSystem(visit)
      await button(page, 'Find weak points').click()
      await watch.start(() => button(page, /^Start \d+ runs/).click())
      await watch.untilShown('result', '#results', 'Without a fault')
    },
  },
  fixes: {
    size: [2, 'services'],
    async run(visit) {
      await openSystem(visit)
      await visit.watch.start(() => button(visit.page, 'Suggest fixes').click())
      await visit.watch.untilShown('result', '.suggested-fixes [role="status"]', 'Without a change')
    },
  },
  clip: {
    size: [2, 's'],
    async run(visit) {
      const { page, scale, watch } = visit
      await open(visit, '/circuit-breaker/outage?at=30000')
      await button(page, 'Share').click()
      await page.getByRole('textbox', { name: /^From/ }).fill('4')
      await page.getByRole('textbox', { name: /^To/ }).fill(String(4 + 2 * scale))
      await watch.timeDownload('file', () => button(page, 'Save clip').click())
    },
  },
  export: {
    size: [RUN_LENGTH, 's'],
    isPerLab: true,
    async run(visit) {
      const { page, watch } = visit
      await openIncident(visit)
      await watch.start(() => openTool(page, 'Export'))
      await watch.untilShown('configuration', 'dialog .code')
      await watch.timeDownload('log', () => button(page, 'Log as CSV: Download').click())
    },
  },
}
