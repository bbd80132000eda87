import { expect, type Page } from '@playwright/test'
import type { AnyLab } from '../src/contract/lab.ts'
import { runDigest } from '../src/experiment/run-digest.ts'
import { readLink } from '../src/scenario/sharing/codec.ts'
import { drag, openPlay, virtualTime, watchDiagram } from '../tests/contract/play-session.ts'
import { startRun } from '../tests/contract/running.ts'
import { sampleOf } from '../tests/sample.ts'
import { catalog } from './catalog.ts'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import {
  button,
  clockOf,
  collectErrors,
  dragSlider,
  eventOf,
  findViolations,
  openAt,
  openShare,
  release,
  shownDigest,
} from './page.ts'

/** The second of playback at which a slider is dragged. */
const DRAG_AT = 2
/** How far a slider is dragged along its track. */
const FAR = 0.8
const MAX_CONTROLS = 50
const ROLES = ['button', 'link', 'tab', 'slider', 'switch'].map((role) => `[role="${role}"]`)
const CONTROLS = `:is(a[href], button, input, select, textarea, summary, ${ROLES.join()}):not(.overview *, .poster *)`

/** An arrow that fires this many times less often without the drag counts as dark. */
const RARITY = 100

/**
 * Finds a slider that lights arrows which stay dark while the lab is left alone. Where a healthy run takes every arrow,
 * as a cache does at each expiry, it finds one that multiplies the use of a rare arrow.
 */
function findReaction(lab: AnyLab) {
  const calm = watchDiagram(lab, openPlay(lab), 0.01, 30)
  for (const rarity of [Infinity, RARITY])
    for (const slider of lab.loadAndFaultSliders.toReversed()) {
      const stressed = watchDiagram(lab, openPlay(lab, {}, [DRAG_AT, drag(lab, slider, FAR)]), DRAG_AT, 7)
      const parts = [...stressed]
        .filter(([key, count]) => (calm.get(key) ?? 0) <= count / rarity && !key.startsWith('state '))
        .map(([key]) => key)
      if (parts.length > 0) return { slider, parts }
    }
  throw new Error(`No slider of ${lab.id} lights a new arrow.`)
}

/** Counts the buttons, links, fields, tabs and sliders outside the picture and the diagram, with the skip links. */
const countControls = (page: Page): Promise<number> =>
  page
    .locator(CONTROLS)
    .evaluateAll(
      (controls) => controls.filter((control) => control.checkVisibility({ visibilityProperty: true })).length,
    )

function readAddress(page: Page) {
  const read = readLink(new URL(page.url()).hash, catalog)
  return read.kind === 'lab' ? read.shared : undefined
}

/** The contract plays every lab's sliders and steps without a browser. */
const sample = sampleOf(catalog, 3)

// `readme.spec.ts` opens Play from the home page, and reopens its address in another browser.
for (const lab of catalog) {
  const suite = sample.includes(lab) ? {} : release
  test(`${lab.id}: reacts to a slider and steps back, and its address gives the same run`, suite, async ({ page }) => {
    const errors = collectErrors(page)
    const { slider, parts } = findReaction(lab)
    const arrows = parts.map((name) => `[data-part="${name.split('.')[1]}"]`)
    const lit = page.locator(`.overview-diagram .d-taken:is(${arrows.join()})`)
    await openAt(page, `/${lab.id}/play`, virtualTime(lab, DRAG_AT))
    await expect(page.locator('.overview-diagram .d-drawing')).toBeInViewport()
    await expect(lit).toHaveCount(0)

    await page.locator(`[data-param="${slider}"]`).waitFor()
    for (const part of ['.skip-link', '.chart-pointer', '.state-strip'])
      await page.locator(part).first().waitFor({ state: 'attached' })
    expect(await countControls(page)).toBeLessThanOrEqual(MAX_CONTROLS)
    await page.keyboard.press('Space')
    await dragSlider(page, slider, FAR)
    await runUntil(page, lit)
    await page.keyboard.press('Space')
    await expect.poll(() => readAddress(page)?.scenario.acts.at(-1)?.set).toHaveProperty(slider)
    await expect(button(page, 'Play')).toBeVisible()
    await button(page, 'Next transition').click()
    // Share is ready once the step has arrived, also if there is no further transition.
    await openShare(page)
    await page.keyboard.press('Escape')
    // A step can change the time without the event, or the event without the time.
    const position = async (): Promise<number> => (await eventOf(page)) + (await clockOf(page))
    const before = await position()
    await button(page, 'Previous transition').click()
    await expect.poll(position).toBeLessThan(before)
    const digest = await shownDigest(page)
    await expect
      .poll(() => {
        const { scenario, position } = readAddress(page)!
        const run = startRun(lab, scenario)
        run.advance(position!)
        return runDigest(lab, run)
      })
      .toBe(digest)
    expect(errors).toEqual([])
  })
}

test('after a drag, Space resumes and pauses, help stays off the picture and axe passes', async ({ page }) => {
  await openAt(page, '/circuit-breaker/play', 3000)
  await dragSlider(page, 'connectionErrors', FAR)
  for (const next of ['Pause', 'Play']) {
    await page.keyboard.press('Space')
    await expect(button(page, next)).toBeVisible()
  }
  await page.locator('[data-param="arrivalRate"]').getByRole('slider').focus()
  await expect(page.locator('.hint')).toContainText('Requests sent per second')
  const help = (await page.locator('.hint').boundingBox())!
  const setting = (await page.locator('[data-param="arrivalRate"] > .control').boundingBox())!
  expect(help.x - (setting.x + setting.width)).toBeLessThan(60)
  expect(Math.max(help.y - (setting.y + setting.height), setting.y - (help.y + help.height))).toBeLessThan(60)
  expect(await findViolations(page, '.settings')).toEqual([])
})

test('a guard shows its value, and its arrow and its setting light each other', async ({ page }) => {
  await openAt(page, '/circuit-breaker/play?connectionErrors=0.4', 2500)
  const opens = page.locator('.d-label[data-part="opens"]')
  await expect(page.locator('.d-label.d-next')).toHaveAccessibleName(/^Closed to Open: .*, 3 so far$/)
  const widthOf = (part: string) => opens.locator(part).evaluate((shape: SVGGraphicsElement) => shape.getBBox().width)
  // The first drawing is replaced when the font arrives.
  await expect.poll(async () => (await widthOf('.d-fill')) / (await widthOf('.d-patch'))).toBeCloseTo(3 / 5)
  await page.locator('[data-param="failuresToOpen"]').getByRole('slider').hover()
  await expect(page.locator('.d-linked')).toHaveAttribute('data-part', 'opens')
  await expect(page.locator('.chart-mark-line[data-linked]')).toHaveCount(1)
  const covered = await page.locator('.hint').evaluate((hint) => {
    const help = hint.getBoundingClientRect()
    return [...document.querySelectorAll('input, button, summary')]
      .map((control) => control.getBoundingClientRect())
      .filter((box) => box.left < help.right && box.right > help.left && box.top < help.bottom && box.bottom > help.top)
  })
  expect(covered).toEqual([])
  await page.locator('.d-label[data-part="halfOpens"]').hover()
  await expect(page.locator('[data-param][data-linked]')).toHaveAttribute('data-param', 'openWait')
  await expect(page.locator('.d-linked')).toHaveCount(0)
})

test('one call sent while paused is followed to its outcome, and rewinding takes it back', async ({ page }) => {
  await openAt(page, '/circuit-breaker/play', 3000)
  await button(page, 'Send one call').click()
  await runUntil(page, page.locator('.tracked-marker[data-outcome="fine"]'))
  await expect(page.locator('.overview-diagram .d-state.d-tracked')).toHaveText(/Closed/)
  await expect(page.locator('.overview-diagram .d-edge.d-tracked')).toHaveCount(1)
  await expect(button(page, 'Play')).toBeVisible()
  expect(await clockOf(page)).toBeGreaterThan(3000)
  await page.keyboard.press('Home')
  await expect(page.locator('.tracked-marker, .d-tracked')).toHaveCount(0)
})
