import { expect, type Locator, type Page, test } from '@playwright/test'
import { fillResultText, findCorrectOptions } from '../src/contract/claim.ts'
import type { AnyLab } from '../src/contract/lab.ts'
import type { LessonStep } from '../src/contract/lesson-step.ts'
import { formatMetrics } from '../src/contract/text.ts'
import { runDemonstration } from '../src/experiment/demonstration.ts'
import { circuitBreaker } from '../src/labs/circuit-breaker/lab.ts'
import { lesson as breakerLesson } from '../src/labs/circuit-breaker/lesson/steps.ts'
import { loadLesson } from '../tests/lessons/load.ts'
import { button, catalog, clockOf, collectErrors, eventOf, expectAccessible, extended, openTab } from './page.ts'

const steps: readonly LessonStep[] = breakerLesson.steps
const card = (page: Page): Locator => page.getByRole('region', { name: 'Lesson step' })
const title = (page: Page): Locator => card(page).getByRole('heading')
const options = (page: Page): Locator => card(page).getByRole('group').getByRole('button')

/** Plays at ten times the step's speed. Unlike "Skip to result", this exercises the automatic pause. */
const speedUp = (page: Page, { speed = 1 }: LessonStep): Promise<unknown> =>
  page.getByLabel('Speed').selectOption(String([1, 5, 10, 20, 50, 100, 200, 500].find((s) => s >= speed * 10) ?? 1000))

/** Checks that the page pauses on the same event and shows the same numbers as the headless runner. */
async function expectResult(page: Page, lab: AnyLab, step: LessonStep): Promise<void> {
  const result = runDemonstration(lab, step)
  if (!result) throw new Error(`${step.key} has no pause point`)
  await expect(card(page)).toHaveAttribute('data-step', step.key)
  await expect(card(page), step.key).toHaveAttribute('data-phase', 'at', { timeout: 60_000 })
  await expect(button(page, 'Play')).toBeVisible()
  expect(await eventOf(page)).toBe(result.position.event)
  const announced = card(page).locator('[aria-live]')
  await expect(announced).toContainText(fillResultText(lab, step.result, result).replaceAll('**', ''))
  const metrics = formatMetrics(lab, result.here.params, result.here.probes)
  for (const { label, value } of metrics.filter(({ value }) => value !== '–')) {
    const metric = page.locator('.metric').filter({ has: page.getByRole('term').getByText(label, { exact: true }) })
    await expect.soft(metric.locator('strong'), `${step.key}: ${label}`).toHaveText(value)
  }
  if (step.baseline) await expect(page.locator('.metrics')).toContainText(step.baseline.title)
  if (!step.prediction) return
  await expect(announced).toContainText(findCorrectOptions(step.prediction, result)[0] === 0 ? 'Correct' : 'Not quite')
}

async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let presses = 0; presses < 4; presses += 1) {
    if (await target.evaluate((element) => element === document.activeElement)) break
    await page.keyboard.press('Tab')
  }
  await expect(target).toBeFocused()
}

test('a new user follows a whole lesson by keyboard and opens the challenge', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/circuit-breaker/outage')
  await expect(button(page, 'Start lesson')).toBeVisible()
  await expect(card(page)).toBeHidden()
  await button(page, 'Start lesson').press('Enter')
  for (const step of steps) {
    await expect(title(page)).toContainText(step.title)
    await expect(title(page)).toBeFocused()
    if (step.prediction) {
      await expect(button(page, 'Play')).toBeVisible()
      await tabTo(page, options(page).first())
      await page.keyboard.press('Enter')
      await expect(card(page).locator('.step-action')).toBeFocused()
    }
    for (const key of ']]]') await page.keyboard.press(key)
    await expectResult(page, circuitBreaker, step)
    if (step === steps[1]) await expectAccessible(page)
    await tabTo(page, button(page, step === steps.at(-1) ? 'Try the challenge' : 'Next'))
    await page.keyboard.press('Enter')
  }
  await expect(page.getByRole('tab', { name: 'Challenges', selected: true })).toBeFocused()
  await expect(page.getByRole('region', { name: 'For this challenge' })).toBeVisible()
  await openTab(page, 'Lesson')
  await expect(button(page, 'Repeat lesson')).toBeVisible()
  expect(errors).toEqual([])
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('every step is on screen together with its diagram, and the last leads to the next lab', async ({ page }) => {
    const errors = collectErrors(page)
    await page.goto('./#/circuit-breaker')
    for (const step of steps) {
      await expect(title(page)).toContainText(step.title)
      if (step.prediction) {
        await expect(options(page).last()).toBeInViewport({ ratio: 1 })
        await options(page).first().tap()
      }
      await speedUp(page, step)
      await expectResult(page, circuitBreaker, step)
      await expect(page.locator('.step-result')).toBeInViewport({ ratio: 0.95 })
      const [diagram, dock] = await Promise.all([
        page.locator('#view .d-drawing').boundingBox(),
        card(page).boundingBox(),
      ])
      expect(diagram?.y).toBeGreaterThanOrEqual(0)
      expect(diagram!.y + diagram!.height).toBeLessThanOrEqual(dock!.y)
      if (step !== steps.at(-1)) await button(page, 'Next').tap()
    }
    await expectAccessible(page)
    await expect(page.getByRole('link', { name: 'Course overview' })).toHaveAttribute('href', '#/course')
    await page.getByRole('link', { name: 'Next lab' }).tap()
    await expect(page).toHaveTitle(/Rate limiting/)
    expect(errors).toEqual([])
  })
})

test('a control can be changed during a step, and Resume lesson returns to it', async ({ page }) => {
  const step = steps[2]!
  const threshold = page.getByRole('region', { name: 'For this step' }).getByRole('slider')
  const highlighted = page.locator('.d-featured')
  await page.goto('./#/circuit-breaker')
  await button(page, `Step 1 of ${steps.length}`).click()
  await page.getByRole('menuitemradio', { name: step.title }).click()
  await button(page, 'Skip to result').click()
  await expectResult(page, circuitBreaker, step)
  await expect(highlighted.first()).toBeAttached()
  const time = await clockOf(page)
  const value = await threshold.inputValue()

  await threshold.press('ArrowRight')
  await expect.poll(() => clockOf(page)).toBeGreaterThan(time)
  await expect(card(page)).toContainText('without your changes')
  await expect(page.locator('.metrics')).not.toContainText('without the breaker')
  await expect(highlighted).toHaveCount(0)
  await button(page, 'Resume lesson').click()
  await expectResult(page, circuitBreaker, step)
  await expect(threshold).toHaveValue(value)

  await button(page, 'Replay step').click()
  await expect(card(page)).toHaveAttribute('data-phase', 'before')
  await expect(page.locator('.step-result')).toBeHidden()
  await page.reload()
  await expect(title(page)).toContainText(step.title)

  await button(page, 'Scenario: Lesson step 3').click()
  await page.getByRole('menuitemradio', { name: 'Slow but alive' }).click()
  await expect(card(page)).toBeHidden()
  await button(page, 'Resume lesson').click()
  await expect(title(page)).toContainText(step.title)
})

test('a saved step beyond the end of the lesson opens its last step', async ({ page }) => {
  await page.addInitScript(() => {
    const progress = { labs: { 'circuit-breaker': { tourStep: 20 } } }
    localStorage.setItem(`setpoint.progress ${new URL('.', location.href).pathname}`, JSON.stringify(progress))
  })
  await page.goto('./#/circuit-breaker')
  await expect(button(page, `Step ${steps.length} of ${steps.length}`)).toBeVisible()
})

test('a challenge’s results, buttons and controls fit a laptop together', extended, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.goto('./#/oscillation/late?at=1000')
  await openTab(page, 'Challenges')
  await button(page, 'Check my settings').click()
  await expect(button(page, 'Check again')).toBeInViewport({ ratio: 1 })
  await expect(page.getByText('Goal missed')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.goal-result').first()).toBeInViewport({ ratio: 0.95 })
  await expect(page.getByRole('slider', { name: 'Gain' })).toBeInViewport()
  // A trial click fails if the pinned buttons cover the last result.
  const last = page.locator('.verdict').last()
  await last.click({ trial: true })
  await expect(page.getByText('Goal missed')).toBeInViewport({ ratio: 1 })
})

for (const lab of catalog) {
  test(`${lab.id}: every step fits a laptop and shows the headless runner’s result`, extended, async ({ page }) => {
    const errors = collectErrors(page)
    const lesson = await loadLesson(lab.id)
    const expectFit = async (step: LessonStep): Promise<void> => {
      const last = step.controls ? page.getByRole('region', { name: 'For this step' }) : card(page)
      await expect.soft(last, `${step.key} fits`).toBeInViewport({ ratio: 0.99, timeout: 2000 })
    }
    await page.setViewportSize({ width: 1366, height: 768 })
    await page.goto(`./#/${lab.id}`)
    for (const step of lesson.steps) {
      await expect(card(page)).toHaveAttribute('data-step', step.key)
      if (step.prediction) {
        await expectFit(step)
        await options(page).first().click()
      }
      await speedUp(page, step)
      await expectResult(page, lab, step)
      await expectFit(step)
      const { states = [], parts = [] } = step.highlight
      if (states.length + parts.length > 0) await expect(page.locator('.d-featured').first()).toBeAttached()
      if (step !== lesson.steps.at(-1)) await button(page, 'Next').click()
    }
    expect(errors).toEqual([])
  })
}
