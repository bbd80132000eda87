import { expect, type Locator, type Page } from '@playwright/test'
import { listViewTabs } from '../src/contract/display/layout.ts'
import { labIds } from '../src/labs/catalog.ts'
import { encodeSequenceLink } from '../src/scenario/sharing/sequence-codec.ts'
import { sampleOf } from '../tests/sample.ts'
import { catalog } from './catalog.ts'
import { findDiagramDefects } from './diagram-geometry.ts'
import { test } from './fixtures.ts'
import { runFor } from './lockstep.ts'
import {
  button,
  clockOf,
  collectErrors,
  findViolations,
  openAllSettings,
  openAt,
  openTool,
  openView,
  release,
  runPast,
  showSystemView,
} from './page.ts'
import { declared, diagrams, keysIn, type Lab, show, showView } from './pictures.ts'
import { findSlideDefects, waitForSlide } from './slides.ts'
import * as windows from './windows.ts'

type Size = readonly [width: number, height: number]

const toSize = ({ width, height }: typeof windows.LAPTOP): Size => [width, height]

const LAPTOP = toSize(windows.LAPTOP)
const DESKTOP = toSize(windows.DESKTOP)
const PHONE = toSize(windows.PHONE)
const LANDSCAPE_PHONE: Size = [844, 390]
const NARROW_EMBED_SIZES: readonly Size[] = [
  [700, 600],
  [480, 360],
]

/** Runs axe on lab-specific content. `accessibility.spec.ts` covers the rest of the page. */
async function listViolations(page: Page, where: string, selector: string): Promise<string[]> {
  return (await findViolations(page, selector)).map((violation) => `${where}: ${violation}`)
}

const horizontalOverflow = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)

/** Lists visible text whose rendered size is below a minimum in pixels. */
const findTextBelow = (page: Page, minimum: number): Promise<string[]> =>
  page.evaluate((limit) => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: string[] = []
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement
      if (!element?.checkVisibility({ visibilityProperty: true }) || !node.textContent?.trim()) continue
      if (element.closest('.unseen, script, style, option')) continue
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1
      const size = Number((Number.parseFloat(getComputedStyle(element).fontSize) * scale).toFixed(1))
      if (size > 0 && size < limit) texts.push(`${size} px: ${node.textContent}`)
    }
    return texts
  }, minimum)

/** Whether a current state of the displayed state machine is unobscured. For a population, any state counts. */
const isCurrentStateVisible = (page: Page): Promise<boolean> =>
  page.locator('.tab-view :is(.d-current, .d-population [data-state])').evaluateAll((states) =>
    states.some((state) => {
      const { x, y, width, height } = state.getBoundingClientRect()
      return state.closest('.diagram-window')?.contains(document.elementFromPoint(x + width / 2, y + height / 2))
    }),
  )

async function expectDiagramVisible(page: Page, lab: Lab, where: string): Promise<void> {
  const diagram = page.locator('.overview-diagram [data-diagram]')
  await expect(diagram.locator('.d-drawing'), where).toBeInViewport()
  const key = (await diagram.getAttribute('data-diagram')) ?? ''
  if (lab.partRegistry.diagrams[key].kind !== 'machine') return
  await expect.poll(() => isCurrentStateVisible(page), `current state ${where}`).toBe(true)
}

/** Resizes the window and checks that the diagram, playback and the given elements are on screen and legible. */
async function checkViewport(page: Page, lab: Lab, [width, height]: Size, elements: readonly Locator[]): Promise<void> {
  await page.setViewportSize({ width, height })
  const where = `at ${width}x${height}`
  const playback = ['Play', 'Previous transition', 'Next transition'].map((name) => button(page, name))
  for (const element of [...playback, ...elements]) await expect(element, where).toBeInViewport({ ratio: 1 })
  await expectDiagramVisible(page, lab, where)
  await expect.poll(() => findTextBelow(page, 10.9), `small text ${where}`).toEqual([])
  expect(await horizontalOverflow(page), where).toBe(0)
}

const firstChart = (page: Page): Locator => page.locator('.chart-row[data-chart]').first()

/** The controls that must be on screen on a desktop and in an embed. */
const mainControls = (page: Page, lab: Lab): readonly Locator[] => [
  button(page, 'Share'),
  page.locator('.fault-button').first(),
  page.locator(`[data-param="${lab.loadAndFaultSliders[1]}"]`).getByRole('slider'),
]

async function checkSlide(page: Page, link: string): Promise<void> {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.goto(`./#${encodeSequenceLink({ title: '', moments: [{ link, title: '', caption: '', speed: 1 }] })}`)
  await waitForSlide(page)
  expect(await findSlideDefects(page)).toEqual([])
  await expect(page.locator('.fault-button')).toBeInViewport({ ratio: 0.99 })
}

/** Waits until the diagram has kept its position for several frames. A resize takes a few frames to settle. */
function waitForStableDiagram(page: Page): Promise<void> {
  return page.evaluate(async () => {
    let previous = ''
    for (let stableFrames = 0; stableFrames < 6;) {
      await new Promise(requestAnimationFrame)
      const box = JSON.stringify(document.querySelector('#view .d-drawing')?.getBoundingClientRect())
      stableFrames = box !== undefined && box === previous ? stableFrames + 1 : 0
      previous = box
    }
  })
}

async function checkGeometry(page: Page, view: string, size: Size): Promise<void> {
  await page.setViewportSize({ width: size[0], height: size[1] })
  if (size === PHONE && view === 'Overview') await page.locator('#view-diagram').click()
  const svg = page.locator('#view .d-drawing')
  await svg.waitFor()
  await waitForStableDiagram(page)
  expect.soft(await findDiagramDefects(svg, size === PHONE), `${view} at ${size.join('x')}`).toEqual([])
}

/** Opens each diagram, checks its geometry, and compares its states and transitions with the declared ones. */
async function checkDiagrams(page: Page, lab: Lab, size: Size): Promise<void> {
  for (const { diagram } of diagrams.filter((entry) => entry.lab === lab)) {
    const root = await show(page, diagram)
    await checkGeometry(page, diagram.key, size)
    const drawing = declared(lab, diagram)
    // An initially omitted transition is also drawn once it has been taken.
    const parts = await keysIn(root, 'part')
    expect(parts).toEqual(expect.arrayContaining(Object.keys(drawing.parts)))
    expect(lab.partRegistry.diagrams[diagram.key].partKeys).toEqual(expect.arrayContaining(parts))
    expect(await keysIn(root, 'state')).toEqual(expect.arrayContaining(Object.keys(drawing.nodes)))
  }
}

/** Returns the keys of the Overview and the lab's custom views. */
const customViews = (lab: Lab): readonly string[] =>
  listViewTabs(lab)
    .filter(({ kind }) => kind === 'overview' || kind === 'custom')
    .map(({ key }) => key)

async function showCustomView(page: Page, lab: Lab, key: string): Promise<void> {
  await showView(page, lab, key)
  if (await page.locator('.overview-system').count()) await showSystemView(page)
  await expect(page.locator('.diagram-wait')).toHaveCount(0)
  await expect(page.locator('#view .view-pane').first()).not.toBeEmpty()
}

/** Switches the theme and waits for colour transitions, which would distort contrast checks. */
async function setTheme(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme })
  await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
  await page.evaluate(() => {
    const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition)
    return Promise.allSettled(transitions.map(({ finished }) => finished))
  })
}

async function checkAccessibility(page: Page, lab: Lab, theme: 'light' | 'dark'): Promise<void> {
  await setTheme(page, theme)
  await openTool(page, 'About this lab')
  await expect(page.getByRole('heading', { name: 'Model limits' })).toBeVisible()
  const violations = await listViolations(page, 'side columns', '#learning, .metrics, #results')
  for (const key of customViews(lab)) {
    await showCustomView(page, lab, key)
    violations.push(...(await listViolations(page, `${theme} ${key}`, '.stage')))
  }
  expect(violations).toEqual([])
}

/** Opens a lab at the moment by which its first preset has shown its point. */
async function openAtResult(page: Page, lab: Lab, [width, height]: Size): Promise<number> {
  const time = lab.presets[0]?.shows.by ?? 0
  await page.setViewportSize({ width, height })
  await page.goto(`./#/${lab.id}?at=${time}`)
  // The Overview can switch diagrams while the run is still seeking.
  await expect.poll(() => clockOf(page)).toBe(time)
  return time
}

async function checkPlayback(page: Page, time: number): Promise<void> {
  await button(page, 'Play').click()
  await runPast(page, time)
  await button(page, 'Pause').click()
  await expect(button(page, 'Play')).toBeVisible()
}

const sample = sampleOf(catalog, 4)

for (const lab of catalog) {
  const suite = sample.includes(lab) ? {} : release
  const index = labIds.indexOf(lab.id)
  // Labs take turns with the themes, and the other theme is checked before a release.
  const [theme, otherTheme] = index % 2 === 0 ? (['light', 'dark'] as const) : (['dark', 'light'] as const)

  // The next test includes these checks.
  if (!sample.includes(lab))
    test(`${lab.id}: plays, and its Overview is whole and legible on a laptop`, async ({ page }) => {
      const errors = collectErrors(page)
      const time = await openAtResult(page, lab, LAPTOP)
      await checkViewport(page, lab, LAPTOP, [...mainControls(page, lab), firstChart(page)])
      await checkGeometry(page, 'Overview', LAPTOP)
      await checkPlayback(page, time)
      expect(errors).toEqual([])
    })

  test(
    `${lab.id}: plays, and its views are whole, legible and accessible on a laptop and a phone`,
    suite,
    async ({ page }) => {
      const errors = collectErrors(page)
      const requests: string[] = []
      // Strip the content hash, which could match a library name by chance.
      page.on('request', (request) => requests.push(request.url().replace(/-[\w-]{7}\.\w+$/, '')))
      const time = await openAtResult(page, lab, LAPTOP)
      await checkViewport(page, lab, LAPTOP, [...mainControls(page, lab), firstChart(page)])
      await checkGeometry(page, 'Overview', LAPTOP)
      await checkViewport(page, lab, PHONE, [])
      await checkGeometry(page, 'Overview', PHONE)
      await openAllSettings(page)
      await expect(page.locator('.settings').getByRole('slider').first()).toBeVisible()
      expect(await horizontalOverflow(page)).toBe(0)
      await button(page, /^All settings/).click()

      await page.setViewportSize({ width: LAPTOP[0], height: LAPTOP[1] })
      await checkDiagrams(page, lab, LAPTOP)
      // `mermaid-text` is a Setpoint module, not the library.
      expect(requests.filter((url) => /mermaid(?!-text)|viz/i.test(url))).toEqual([])
      expect(requests.filter((url) => url.includes('inter-cyrillic'))).toEqual([])
      await checkAccessibility(page, lab, theme)
      await checkPlayback(page, time)
      expect(errors).toEqual([])
    },
  )

  test(`${lab.id}: fits the other screens, and is accessible in the ${otherTheme} theme`, release, async ({ page }) => {
    const errors = collectErrors(page)
    await openAtResult(page, lab, DESKTOP)
    await checkViewport(page, lab, DESKTOP, [...mainControls(page, lab), firstChart(page)])
    await checkViewport(page, lab, LANDSCAPE_PHONE, [])
    await checkGeometry(page, 'Overview', toSize(windows.HALF_SCREEN))
    await checkDiagrams(page, lab, DESKTOP)
    await checkAccessibility(page, lab, otherTheme)
    expect(errors).toEqual([])
  })

  test(`${lab.id}: Play’s diagrams are clear on a laptop and a phone`, release, async ({ page }) => {
    await openAt(page, `/${lab.id}/play`, 8000)
    const tabs = listViewTabs(lab).filter(
      ({ key, kind }) => kind === 'overview' || (kind !== 'custom' && lab.layout.exercise?.includes(key)),
    )
    for (const { label } of tabs) {
      await openView(page, label)
      await runFor(page, 0)
      for (const size of [PHONE, LAPTOP]) await checkGeometry(page, label, size)
    }
  })

  test(`${lab.id}: is legible on a projector and in an embed`, index === 0 ? {} : release, async ({ page }) => {
    const link = `/${lab.id}?at=${(lab.presets[0]?.from ?? 0) + 3000}`
    await checkSlide(page, link)
    await page.goto(`./#/embed${link}`)
    await expect(page.getByRole('link', { name: 'Open in Setpoint' })).toBeVisible()
    await checkViewport(page, lab, [800, 450], [...mainControls(page, lab), firstChart(page)])
    for (const size of NARROW_EMBED_SIZES) await checkViewport(page, lab, size, mainControls(page, lab))
    // A narrow embed shows one figure at a time.
    await page.getByRole('tab', { name: 'Overview' }).click()
    await expect(page.locator('.overview-system')).toBeInViewport({ ratio: 0.99 })
    await page.getByRole('tab', { name: 'Charts' }).click()
    await firstChart(page).scrollIntoViewIfNeeded()
    await expect(firstChart(page)).toBeInViewport({ ratio: 0.99 })
  })
}
