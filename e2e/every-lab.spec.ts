import { expect, type Locator, type Page, test } from '@playwright/test'
import { listViewTabs } from '../src/contract/layout.ts'
import { encodeSequenceLink } from '../src/scenario/sequence.ts'
import {
  button,
  catalog,
  clockOf,
  collectErrors,
  extended,
  findViolations,
  openAllSettings,
  openAt,
  openLab,
  openView,
  showSystemView,
} from './page.ts'
import { declared, diagrams, keysIn, type Lab, show } from './pictures.ts'

type Size = readonly [width: number, height: number]

const DESKTOP_SIZES: readonly Size[] = [
  [1440, 900],
  [1366, 768],
]
const PHONE_SIZES: readonly Size[] = [
  [844, 390],
  [390, 844],
]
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
    const slide = document.querySelector<HTMLElement>('.slide')
    const slideScale = slide ? slide.getBoundingClientRect().height / slide.offsetHeight : 1
    const texts: string[] = []
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement
      if (!element?.checkVisibility({ visibilityProperty: true }) || !node.textContent?.trim()) continue
      if (element.closest('.unseen, script, style, option')) continue
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : slideScale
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
  const playback = ['Play', 'Step', 'Step back'].map((name) => button(page, name))
  for (const element of [...playback, ...elements]) await expect(element, where).toBeInViewport({ ratio: 1 })
  await expectDiagramVisible(page, lab, where)
  await expect.poll(() => findTextBelow(page, 10.9), `small text ${where}`).toEqual([])
  expect(await horizontalOverflow(page), where).toBe(0)
}

const firstChart = (page: Page): Locator => page.locator('.chart-row[data-chart]').first()

/** The controls that must be on screen on a desktop and in an embed. */
const mainControls = (page: Page, lab: Lab): readonly Locator[] => [
  button(page, 'Share'),
  page.locator('.fault-button:visible'),
  page.locator(`[data-param="${lab.dials[1]}"]`).getByRole('slider'),
]

async function checkSlide(page: Page, lab: Lab, link: string): Promise<void> {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.goto(`./#${encodeSequenceLink({ title: '', moments: [{ link, title: '', caption: '', speed: 1 }] })}`)
  for (const selector of ['.scan', '.metric >> nth=-1', '.play-button', '.fault-button']) {
    await expect(page.locator(selector)).toBeInViewport({ ratio: 0.99 })
  }
  await expect(page.locator('.diagram-wait')).toHaveCount(0)
  await expectDiagramVisible(page, lab, 'on a slide')
  await expect.poll(() => findTextBelow(page, 18), 'small text on a slide').toEqual([])
}

/** Opens each diagram and compares its states and transitions with the declared ones. */
async function checkDiagrams(page: Page, lab: Lab): Promise<void> {
  for (const { diagram } of diagrams.filter((entry) => entry.lab === lab)) {
    const root = await show(page, diagram)
    const drawing = declared(lab, diagram)
    // An initially omitted transition is also drawn once it has been taken.
    const parts = await keysIn(root, 'part')
    expect(parts).toEqual(expect.arrayContaining(Object.keys(drawing.parts)))
    expect(lab.partRegistry.diagrams[diagram.key].partKeys).toEqual(expect.arrayContaining(parts))
    expect(await keysIn(root, 'state')).toEqual(expect.arrayContaining(Object.keys(drawing.nodes)))
  }
}

/** Returns the labels of the Overview and the lab's custom views. */
const customViews = (lab: Lab): readonly string[] =>
  listViewTabs(lab)
    .filter(({ kind }) => kind === 'overview' || kind === 'custom')
    .map(({ label }) => label)

async function showCustomView(page: Page, label: string): Promise<void> {
  await openView(page, label)
  await expect(page.locator('#view')).toHaveAccessibleName(label)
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

for (const lab of catalog) {
  const start = lab.presets[0]?.from ?? 0

  test(`${lab.id}: plays, pauses and renders every view without errors`, async ({ page }) => {
    const errors = collectErrors(page)
    await openLab(page, `/${lab.id}`)
    await expect.poll(() => clockOf(page)).toBeGreaterThan(start)
    await page.locator('.play-button').click()
    await expect(page.locator('.play-button')).toHaveAttribute('aria-label', 'Play')
    for (const { diagram } of diagrams.filter((entry) => entry.lab === lab)) await show(page, diagram)
    for (const label of customViews(lab)) await showCustomView(page, label)
    expect(errors).toEqual([])
  })

  test(`${lab.id}: is legible on a projector and in an embed`, extended, async ({ page }) => {
    const link = `/${lab.id}?at=${start + 3000}`
    await checkSlide(page, lab, link)
    await page.goto(`./#/embed${link}`)
    await expect(page.getByRole('link', { name: 'Open in Setpoint' })).toBeVisible()
    await checkViewport(page, lab, [800, 450], [...mainControls(page, lab), firstChart(page)])
    for (const size of NARROW_EMBED_SIZES) await checkViewport(page, lab, size, mainControls(page, lab))
    // A narrow embed gives its height to the diagram, and the chart follows below.
    await firstChart(page).scrollIntoViewIfNeeded()
    await expect(firstChart(page)).toBeInViewport({ ratio: 0.99 })
  })

  test(`${lab.id}: fits desktop and phone screens`, extended, async ({ page }) => {
    const errors = collectErrors(page)
    await page.goto(`./#/${lab.id}?at=${start + 1000}`)
    await expect.poll(() => clockOf(page)).toBe(start + 1000)
    for (const size of DESKTOP_SIZES)
      await checkViewport(page, lab, size, [...mainControls(page, lab), firstChart(page)])
    await openAt(page, `/${lab.id}`, start + 5000)
    // The phone layout scrolls, so only the diagram and playback are on screen at first.
    for (const size of PHONE_SIZES) await checkViewport(page, lab, size, [])
    await openAllSettings(page)
    await expect(page.locator('.settings').getByRole('slider').first()).toBeVisible()
    expect(await horizontalOverflow(page)).toBe(0)
    expect(errors).toEqual([])
  })

  test(`${lab.id}: uses prebuilt diagrams and has accessible views in both themes`, extended, async ({ page }) => {
    const errors = collectErrors(page)
    const requests: string[] = []
    // Strip the content hash, which could match a library name by chance.
    page.on('request', (request) => requests.push(request.url().replace(/-[\w-]{8}\.\w+$/, '')))
    await openAt(page, `/${lab.id}`, start + 5000)
    await checkDiagrams(page, lab)
    // `mermaid-text` is a Setpoint module, not the library.
    expect(requests.filter((url) => /mermaid(?!-text)|elk|dagre/i.test(url))).toEqual([])
    await button(page, 'Read more').click()
    await expect(page.getByRole('heading', { name: 'Model limits' })).toBeVisible()
    const violations = await listViolations(page, 'lesson', '#learning')
    for (const label of customViews(lab)) {
      await showCustomView(page, label)
      for (const theme of ['light', 'dark'] as const) {
        await setTheme(page, theme)
        violations.push(...(await listViolations(page, `${theme} ${label}`, '.stage, .metrics, #results')))
      }
    }
    expect(violations).toEqual([])
    expect(errors).toEqual([])
  })
}
