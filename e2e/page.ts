import { readFileSync } from 'node:fs'
import AxeBuilder from '@axe-core/playwright'
import {
  type BrowserContext,
  expect,
  type FileChooser,
  type Locator,
  type Page,
  type TestDetails,
} from '@playwright/test'
import { labIds, loadLabCore } from '../src/labs/catalog.ts'
import { runFor, runUntil } from './lockstep.ts'
import { DESKTOP, LAPTOP, PHONE } from './windows.ts'

/**
 * Test details for a repetition on another screen, theme, browser or install method: `npm run test:release` runs it.
 */
export const release = { tag: '@release' }

/** A journey runs on its main screen. The other screens are repeated before a release. */
export const suiteFor = (screen: string, main = 'phone'): TestDetails => (screen === main ? {} : release)

/** The viewport matrix of the main journeys. */
export const screens = Object.entries({
  desktop: DESKTOP,
  laptop: LAPTOP,
  phone: PHONE,
})

export const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })

/** Opens a tab of the right column. The log is reached through Why. */
export async function openTab(page: Page, name: string): Promise<void> {
  const tabs = page.locator('.column, .stage[data-figure]')
  await tabs.getByRole('tab', { name: name === 'Log' ? 'Why' : name }).click()
  // Why's answer moves the button when it arrives, so a click could miss it.
  if (name === 'Log') await button(page, 'Show every event in the log').press('Enter')
}

/** Opens Why, and replays what happened. */
export async function openWalkthrough(page: Page): Promise<void> {
  await button(page, 'Why?').click()
  await page.locator('.walkthrough-button').press('Enter')
}

/** Opens a view of the centre column by its tab or its menu entry. The entry of an inactive one changes settings. */
export async function openView(page: Page, name: string): Promise<void> {
  const menu = page.getByRole('button', { name: 'More views' })
  const tab = page.getByRole('tablist', { name: 'Views' }).getByRole('tab', { name, exact: true })
  await menu.waitFor()
  if (await tab.count()) return tab.click()
  await menu.click()
  await page.getByRole('menuitemradio').getByText(name, { exact: true }).click()
}

/** Clicks a tool such as Export, in the top bar or its Tools menu. */
export async function openTool(page: Page, name: string): Promise<void> {
  // While a link opens, its poster has a bar too.
  const bar = page.locator('.workbench:not(.poster *) > .top-bar')
  const tool = bar.getByText(name, { exact: true })
  await bar.waitFor()
  if (!(await tool.isVisible())) await button(page, 'Tools').click()
  await tool.click()
}

/** Opens the sweep from Breaking points, which a phone has in its menu of views. The lab must have a search. */
export async function openSweep(page: Page): Promise<void> {
  await page.locator('.workbench:not(.poster *) :is(.column, .stage)').getByRole('tab').first().waitFor()
  const isPhone = (await page.locator('.workbench[data-layout="phone"]').count()) > 0
  await (isPhone ? openView : openTab)(page, 'Breaking points')
  // Results that arrive move the button, so a click could miss it.
  await button(page, 'Sweep a setting').press('Enter')
}

/** Turns Play's comparison of settings on or off. */
export const compareSettings = (page: Page): Promise<void> =>
  page.getByRole('switch', { name: 'Compare settings' }).click()

/** The menu that is the title of a comparison's other run. */
export const otherRun = (page: Page): Locator => page.getByRole('button', { name: /^Other run: / })

/** The values of one row of a comparison's table: your run, the other run and their difference. */
export const cellsOf = (page: Page, figure: string): Locator =>
  page.locator('.comparison-table[aria-busy="false"]').getByRole('row', { name: figure }).getByRole('cell')

/** Shows one of a phone's figures. */
export const showVisual = (page: Page, name: 'Diagram' | 'Overview' | 'Charts'): Promise<void> =>
  page.getByRole('tab', { name, exact: true }).click()

/** The link to Play, Lesson or Practice. */
export const labTab = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Lab' }).getByRole('link', { name })

/** Unfolds Step, Restart and Schedule, and on a phone the speed. */
export const unfoldPlayback = (page: Page): Promise<void> => expand(button(page, 'Step, restart and schedule'))

export async function selectSpeed(page: Page, speed: string): Promise<void> {
  await page.locator('.play-button').waitFor()
  if (!(await page.getByLabel('Speed').isVisible())) await unfoldPlayback(page)
  await page.getByLabel('Speed').selectOption(speed)
}

/** Opens the builder's smallest system. */
export async function startFromScratch(page: Page): Promise<void> {
  await button(page, /^Scenario: /).click()
  await page.getByRole('menuitemradio', { name: /^Start from scratch/ }).click()
}

async function expand(button: Locator): Promise<void> {
  if ((await button.getAttribute('aria-expanded')) === 'false') await button.click()
}

export const openAllSettings = (page: Page): Promise<void> => expand(page.getByRole('button', { name: 'All settings' }))

/** Expands the Overview's system view if it has collapsed to make space for the diagram. */
export async function showSystemView(page: Page): Promise<void> {
  await page.locator('.overview-diagram .d-drawing').waitFor()
  for (const toggle of await page.locator('.overview-system > .disclosure').all()) await expand(toggle)
}

/** Collects console errors and uncaught exceptions. Tests expect the list to stay empty. */
export function collectErrors(page: Page): readonly string[] {
  const errors: string[] = []
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text())
  })
  page.on('pageerror', (error) => errors.push(error.message))
  return errors
}

/** Every preset as `lab/key`. The golden runs name them all, so that no lab needs to be loaded. */
const presets = Object.keys(JSON.parse(readFileSync('tests/golden.json', 'utf8'))).map((name) => name.split('/'))

/**
 * Makes the user one who chose "Play without stops" in an earlier visit. A browser that has other data is left as it
 * is.
 */
export async function chooseNoStops(page: Page | BrowserContext): Promise<void> {
  await page.addInitScript(() => {
    // A blank page has no storage, and an embed must not touch it.
    if (!location.protocol.startsWith('http') || window !== top || location.hash.startsWith('#/embed')) return
    const key = `setpoint.preferences ${new URL('.', location.href).pathname}`
    if (localStorage.length === 0) localStorage.setItem(key, JSON.stringify({ playsWithoutStops: true }))
  })
}

/** Marks every scenario as seen, so that runs do not stop at their pause points. */
export async function skipPausePoints(page: Page | BrowserContext): Promise<void> {
  const seenIn = (id: string) => Object.fromEntries(presets.filter(([lab]) => lab === id).map(([, key]) => [key, true]))
  const seen = Object.fromEntries(labIds.map((id) => [id, { seen: seenIn(id) }]))
  await page.addInitScript((labs) => {
    const key = `setpoint.progress ${new URL('.', location.href).pathname}`
    if (localStorage.getItem(key) === null) localStorage.setItem(key, JSON.stringify({ labs }))
  }, seen)
}

/** Waits until the workbench shows its first frame. */
export async function waitForLab(page: Page): Promise<void> {
  // The page is laid out behind its poster, where a run does not play yet.
  const clock = page.locator('#root:not(.poster + *) .workbench [data-testid="clock"][data-event]')
  await clock.waitFor({ state: 'attached' })
}

/** Waits until the glossary has loaded. Until then, a tap on a term or a button defines nothing. */
export async function waitForTerms(page: Page): Promise<void> {
  await page.locator('[data-term]').first().waitFor({ state: 'attached' })
}

/**
 * Opens a lab route as a returning user and waits for the first frame. A bare route is replaced by the lab's opening
 * preset, so that no lesson starts.
 */
export async function openLab(page: Page, fragment = '/circuit-breaker'): Promise<void> {
  const lab = labIds.includes(fragment.slice(1)) ? await loadLabCore(fragment.slice(1)) : undefined
  await skipPausePoints(page)
  await page.goto(`./#${lab ? `${fragment}/${lab.layout.openingPreset ?? lab.presets[0]?.key}` : fragment}`)
  await page.locator('[data-testid="clock"][data-event]').waitFor({ state: 'attached' })
}

/** Opens a run paused at a virtual time in milliseconds, so that assertions do not depend on machine speed. */
export async function openAt(page: Page, fragment: string, time: number): Promise<void> {
  await openLab(page, `${fragment}${fragment.includes('?') ? '&' : '?'}at=${time}`)
  await expect.poll(() => clockOf(page)).toBe(time)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
}

/** Reads the link in the Share dialog, which is empty until the run has opened. */
export async function readSharedLink(page: Page): Promise<string> {
  const field = page.getByRole('dialog').getByLabel('Link', { exact: true })
  await expect(field).not.toHaveValue('')
  return field.inputValue()
}

export async function clockOf(page: Page): Promise<number> {
  const text = (await page.getByTestId('clock').textContent()) ?? ''
  return text.split(':').reduce((total, part) => total * 60 + Number(part), 0) * 1000
}

export async function eventOf(page: Page): Promise<number> {
  return Number(await page.getByTestId('clock').getAttribute('data-event'))
}

/** Plays a paused run up to the breakpoint that its link sets with `stop=at:<time>`, so that it cannot overshoot. */
export async function playUntil(page: Page, time: number, speed = '50'): Promise<void> {
  await selectSpeed(page, speed)
  await button(page, 'Play').click()
  await runUntil(page, async () => (await clockOf(page)) === time)
  await expect(button(page, 'Play')).toBeVisible()
}

/** Lets a playing run pass a virtual time. */
export async function runPast(page: Page, time: number): Promise<void> {
  const start = await clockOf(page)
  await runFor(page, 1)
  await runUntil(page, async () => (await clockOf(page)) > Math.max(start, time))
}

/** Presses the shortcut of Next transition until an element appears. */
export async function stepUntil(page: Page, target: Locator): Promise<void> {
  // The arrows of one event differ only in their sentence.
  const arrow = page.getByTestId('guard').filter({ hasText: 'at this instant' })
  const position = async (): Promise<string> =>
    `${await clockOf(page)} ${await eventOf(page)} ${await arrow.allTextContents()}`
  for (let steps = 0; steps < 10 && !(await target.isVisible()); steps += 1) {
    const before = await position()
    await page.keyboard.press('Shift+Period')
    await expect.poll(position).not.toBe(before)
  }
  await expect(target).toBeVisible()
}

/** Drags a setting's slider to a share of its track. */
export async function dragSlider(page: Page, name: string, to: number): Promise<void> {
  const { x, y, width, height } = (await page.locator(`[data-param="${name}"]`).getByRole('slider').boundingBox())!
  await page.mouse.move(x + width * 0.3, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width * to, y + height / 2, { steps: 3 })
  await page.mouse.up()
}

/** Opens Share, and waits until it has paused the run. */
export async function openShare(page: Page): Promise<void> {
  await openTool(page, 'Share')
  await page.locator('dialog button:enabled', { hasText: 'Save image' }).waitFor()
}

/** Returns the digest in Run details. Share first pauses the run, after any step that is still under way. */
export async function shownDigest(page: Page): Promise<string | null> {
  await openShare(page)
  await page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).click()
  await openTool(page, 'Run details')
  await expect(page.getByTestId('run-digest')).toHaveText(/^[0-9a-f]{16}$/)
  return page.getByTestId('run-digest').textContent()
}

/** Opens a file through Tools. */
export async function openFile(page: Page, file: Parameters<FileChooser['setFiles']>[0]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), openTool(page, 'Open a file')])
  await chooser.setFiles(file)
}

const AXE_SOURCE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8')

type RunOptions = Parameters<AxeBuilder['options']>[0]

/** The rule that a control's accessible name contains its visible label. */
const LABEL_IN_NAME = 'label-content-name-mismatch'
/**
 * Styles with which that rule reads a diagram as a person does. Counters and timers are not labels: names leave them
 * out in order to hold still, and the diagram's description tells them. Each `tspan` is a line, so it ends a word.
 * A node that is seen from a distance abbreviates or hyphenates its name, which the rule cannot match.
 */
const LABELS_ONLY = `
  .d-drawing :is(.d-note, .d-header-note, .d-time, .d-value, .d-share, .d-count) { display: none !important }
  :is(.graph-node, .graph-call) :is(desc, text:not(.graph-title), .graph-summary) { display: none !important }
  .d-drawing tspan { display: block }`

/**
 * Runs every axe rule on the page, or on the elements that match a selector, and describes each violation. Legacy mode
 * needs no second page, and describing only violations halves the cost of a scan.
 */
export async function findViolations(page: Page, within?: string): Promise<readonly string[]> {
  // A part such as the charts loads after the first picture.
  if (within !== undefined) await page.locator(within).first().waitFor({ state: 'attached' })
  // A colour that is still fading in has neither its old contrast nor its new one.
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
  })
  // AxeBuilder would send its unminified source twice for every scan, which costs more than a small scan.
  for (const frame of page.frames()) {
    if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(`${AXE_SOURCE};undefined`)
  }
  const scan = async (rules: RunOptions = {}) => {
    const axe = new AxeBuilder({ page, axeSource: ';' }).options({ reporter: 'no-passes', ...rules }).setLegacyMode()
    return (await (within === undefined ? axe : axe.include(within)).analyze()).violations
  }
  let violations = await scan()
  if (violations.some(({ id }) => id === LABEL_IN_NAME)) {
    const style = await page.addStyleTag({ content: LABELS_ONLY })
    violations = [...violations.filter(({ id }) => id !== LABEL_IN_NAME), ...(await scan({ runOnly: [LABEL_IN_NAME] }))]
    await style.evaluate((element: Element) => element.remove())
  }
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ failureSummary, html, target }) => `${id} at ${target}: ${failureSummary ?? html}`),
  )
}

/** Fails the test if axe reports a violation. */
export async function expectAccessible(page: Page): Promise<void> {
  expect.soft(await findViolations(page)).toEqual([])
}

/**
 * Presses a key until the target has the focus. A page's tab stops vary with the run, as Why has one for each cause.
 */
export async function tabTo(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  await target.waitFor()
  // Finding a control by its role reads the whole page, so it is found again only if it has been replaced.
  let element = await target.elementHandle()
  const controls = await page.locator('a[href], button, input, select, textarea, summary, [tabindex]').count()
  for (let presses = 0; presses < controls; presses += 1) {
    const isFocused = await element.evaluate((each) => (each.isConnected ? each === document.activeElement : undefined))
    if (isFocused) break
    if (isFocused === undefined) element = await target.elementHandle()
    else await page.keyboard.press(key)
  }
  await expect(target).toBeFocused()
}

/** Reveals the files and embeds of the open Share dialog. */
export const expandShare = (page: Page): Promise<void> => page.getByText('Files and embeds').click()

/** Pastes a text into the home page's field for a search or a file. */
export function pasteOnHomePage(page: Page, text: string): Promise<void> {
  return page.getByRole('combobox', { name: 'Search' }).evaluate((field, pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, text)
}
