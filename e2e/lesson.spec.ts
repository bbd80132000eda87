import { expect, type Locator, type Page } from '@playwright/test'
import { formatMetrics } from '../src/contract/display/metric-text.ts'
import type { AnyLab } from '../src/contract/lab.ts'
import type { LearnerInput, LessonStep } from '../src/contract/lesson-step.ts'
import { runToPausePoint } from '../src/course/check/pause-point.ts'
import { findCorrectOptions } from '../src/course/model/claim.ts'
import { listStepControls, runAfterInput } from '../src/course/model/step-input.ts'
import { listStepMetrics } from '../src/course/model/step-screen.ts'
import { reportStep, withoutTermMarks } from '../src/course/model/step-text.ts'
import { circuitBreaker } from '../src/labs/circuit-breaker/lab.ts'
import { loadLesson } from '../tests/lessons/load.ts'
import { sampleOf } from '../tests/sample.ts'
import { catalog } from './catalog.ts'
import { test, testUncached } from './fixtures.ts'
import {
  answerCase,
  card,
  findLayoutFaults,
  goToStep,
  readCaseAnswer,
  showSolution,
  skipToResult,
  waitForResult,
  waitForSuccess,
} from './lesson-page.ts'
import { openWithinBudget } from './loading-budget.ts'
import { runUntil } from './lockstep.ts'
import { button, clockOf, collectErrors, eventOf, expectAccessible, labTab, release, tabTo } from './page.ts'
import {
  dragHandleTo,
  fingerOf,
  listPictureMoves,
  mouseOf,
  type Pointer,
  solveGoal,
  solveWithPointer,
  stepHandleTo,
} from './picture-moves.ts'
import { HALF_SCREEN, LAPTOP, PHONE, TOUCH_PHONE } from './windows.ts'

const { steps } = await loadLesson('circuit-breaker')
const stepOf = (name: string): LessonStep => steps.find(({ key }) => key === name) as LessonStep
const addressOf = (name: string): string => `./#/circuit-breaker?lesson=${steps.indexOf(stepOf(name)) + 1}`
const title = (page: Page): Locator => card(page).getByRole('heading', { level: 3 })
const options = (page: Page): Locator => page.locator('.step-options button')
const verdict = (page: Page): Locator => page.locator('.turn-verdict')
const next = (page: Page, step: LessonStep): Locator =>
  button(page, step === steps.at(-1) ? /^Next (task|\(optional\)):/ : 'Next')

/** Checks that the page pauses on the same event and shows the same numbers as the headless runner. */
async function expectResult(page: Page, lab: AnyLab, step: LessonStep, move?: LearnerInput): Promise<void> {
  if (step.case) {
    await runUntil(page, verdict(page).filter({ hasText: 'Correct' }))
    return waitForResult(page)
  }
  const at = 'at' in step.pauseAt ? step.pauseAt.at : 0
  const result = runToPausePoint(lab, move ? runAfterInput(lab, step, move, at) : step)
  if (!result) throw new Error(`${step.key} has no pause point`)
  await expect(card(page)).toHaveAttribute('data-step', step.key)
  const announced = card(page).locator('[aria-live]')
  const text = withoutTermMarks(reportStep(lab, step, move ?? {}, result)?.text ?? 'no report').replaceAll('**', '')
  await runUntil(page, announced.filter({ hasText: text }))
  await waitForResult(page)
  expect(await eventOf(page)).toBe(result.position.event)
  const shown = { ...lab, metrics: listStepMetrics(lab, step.screen) }
  const metrics = formatMetrics(shown, result.here.params, result.here.probes).filter(({ value }) => value !== '–')
  await expect.soft(page.locator('.metric strong'), step.key).toContainText(metrics.map(({ value }) => value))
  if (!step.prediction) return
  await expect(announced).toContainText(findCorrectOptions(step.prediction, result)[0] === 0 ? 'Correct' : 'Not quite')
}

async function speedUp(page: Page): Promise<void> {
  for (const key of ']]]]') await page.keyboard.press(key)
}

async function pressWithKeyboard(page: Page, target: Locator): Promise<void> {
  await tabTo(page, target)
  await page.keyboard.press('Enter')
}

test('a learner causes a failure and fixes it with the mouse, and the link keeps the attempt', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./')
  await page.getByRole('link', { name: 'Start the course' }).click()
  await expect(page).toHaveURL(/#\/circuit-breaker\?lesson=1$/)
  await expect(page.locator('[data-object="breaker"]')).toHaveCount(0)

  const storm = stepOf('tipping-point')
  await goToStep(page, storm)
  await button(page, 'Slow the backend from 5 s to 10 s').click()
  await speedUp(page)
  await expectResult(page, circuitBreaker, storm, { faults: ['slowdown'] })
  await expect(verdict(page)).toContainText('Not yet')
  const slider = page.getByRole('slider', { name: 'Arrival rate' })
  await expect(slider).toHaveCount(1)
  const mouse = mouseOf(page)
  await dragHandleTo(mouse, slider, 120)
  await mouse.up()
  const move = { set: { arrivalRate: 120 }, faults: ['slowdown'] }
  await expectResult(page, circuitBreaker, storm, move)
  await expect(verdict(page)).toContainText('Goal met')

  await expect(page).toHaveURL(/arrivalRate=120.*lesson=3/)
  const other = await page.context().newPage()
  await other.goto(page.url())
  await expectResult(other, circuitBreaker, storm, move)
  await other.close()

  await next(page, storm).click()
  await skipToResult(page, stepOf('open'))
  await expect(page.locator('.step-picture figcaption')).toHaveText(['without a breaker', 'With the breaker'])
  await card(page).getByRole('button', { name: 'queue' }).hover()
  await expect(page.locator('[data-object="queue"]').last()).toHaveCSS('outline-style', 'dashed')
  await card(page).getByRole('button', { name: 'Closed' }).hover()
  await expect(page.locator('.d-featured')).toHaveCount(1)
  await button(page, 'Why did the breaker open?').click()
  await expect(page.locator('[data-part="machine.opens"]').last()).toContainText('Occurred once')
  expect(errors).toEqual([])
})

test('the picture follows a handle while the mouse holds it', async ({ page }) => {
  await page.goto(addressOf('parts'))
  const mouse = mouseOf(page)
  await dragHandleTo(mouse, page.locator('#view').getByRole('slider', { name: 'Arrival rate' }), 400)
  await expect(page.locator('[data-object="backend"]')).toContainText('overloaded')
  await mouse.up()
  await expect(page.getByRole('textbox', { name: 'Arrival rate' })).toHaveValue('400')
})

test('the mouse finishes a lesson on the picture', release, async ({ page }) => {
  await page.goto(addressOf('parts'))
  await waitForResult(page)
  const mouse = mouseOf(page)
  for (const step of steps.slice(1)) {
    await button(page, 'Next').click()
    await expect(card(page)).toHaveAttribute('data-step', step.key)
    await (step.turn ? solveWithPointer(page, mouse, step.turn) : skipToResult(page, step))
    if (step.turn) await runUntil(page, verdict(page).filter({ hasText: 'Goal met' }))
  }
})

/** Meets a goal by dragging a vertical handle, down in one lab and up in another. */
async function dragVerticalHandles(page: Page, pointer: Pointer): Promise<void> {
  for (const [lab, key] of [
    ['autoscaling', 'summary'],
    ['hierarchical-control', 'static'],
  ] as const) {
    const { steps: own } = await loadLesson(lab)
    const step = own.find((each) => each.key === key)!
    await page.goto(`./#/${lab}?lesson=${own.indexOf(step) + 1}`)
    await expect(card(page)).toHaveAttribute('data-step', key)
    const { control, value } = listPictureMoves(page, step.turn!)[0]!
    await expect(control).toHaveAttribute('aria-orientation', 'vertical')
    await solveWithPointer(page, pointer, step.turn!)
    await expect(control).toHaveAttribute('aria-valuenow', String(value))
    await waitForSuccess(page)
  }
}

test('the mouse drags vertical handles', release, ({ page }) => dragVerticalHandles(page, mouseOf(page)))

test('on a slow device, a result appears only with the pictures that it describes', async ({ page }) => {
  await page.goto(addressOf('open'))
  await button(page, 'Skip to result').waitFor()
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: 6 })
  const seen = await button(page, 'Skip to result').evaluate(
    (skip: HTMLElement) =>
      new Promise((resolve) => {
        new MutationObserver(() => {
          if (document.querySelector('.step-result'))
            resolve([...document.querySelectorAll<HTMLElement>('.step-picture')].map(({ dataset }) => dataset.time))
        }).observe(document.body, { subtree: true, childList: true })
        skip.click()
      }),
  )
  expect(seen).toEqual(['00:09.500', '00:09.500'])
})

testUncached(
  'neither the progress of a slow skip nor its result moves the stage or the main button',
  async ({ page }) => {
    await page.goto(addressOf('no-breaker'))
    await options(page).first().click()
    await button(page, 'Skip to result').waitFor()
    const measure = () =>
      Promise.all(
        ['#main', '.step-action'].map((each) =>
          page.locator(each).evaluate((box) => box.getBoundingClientRect().bottom),
        ),
      )
    const places = await measure()
    // A slow device: every time slice is over at once, and its frame takes a while.
    const slowdown = await page.workers()[0]!.evaluateHandle(() => {
      const state = { isOn: true, time: performance.now() }
      const post = self.postMessage.bind(self)
      performance.now = () => (state.time += state.isOn ? 1000 : 0)
      self.postMessage = (message: unknown) => void setTimeout(() => post(message), state.isOn ? 300 : 0)
      return state
    })
    await button(page, 'Skip to result').click()
    await button(page, 'Stop here').waitFor()
    expect(await measure()).toEqual(places)
    await slowdown.evaluate((state) => Object.assign(state, { isOn: false }))
    await waitForResult(page)
    await button(page, 'Next').waitFor()
    expect(await measure()).toEqual(places)
  },
)

test('a step’s run opens in Play, and each tab keeps its place', async ({ page }) => {
  const step = stepOf('threshold')
  await page.goto(addressOf(step.key))
  await showSolution(page)
  await expect(verdict(page)).toContainText('Goal met')
  const time = await clockOf(page)
  await button(page, 'Open in Play').click()
  await expect(labTab(page, 'Play')).toBeFocused()
  expect(await clockOf(page)).toBe(time)
  const rate = page.getByLabel('Arrival rate in')
  await rate.fill('33')
  await rate.press('Enter')
  await expect(page).toHaveURL(/arrivalRate=33/)
  await labTab(page, 'Practice').click()
  await expect(page).toHaveTitle(/^Task 1.1/)
  await labTab(page, 'Play').click()
  await expect(rate).toHaveValue('33')
  await page.reload()
  await labTab(page, 'Lesson').click()
  await expectResult(page, circuitBreaker, step, step.turn?.solution)
})

test('a new user follows a whole lesson by keyboard and opens the first task', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/circuit-breaker/outage')
  await labTab(page, 'Lesson').press('Enter')
  await expect(title(page)).toBeVisible()
  await expect(labTab(page, 'Lesson')).toBeFocused()
  for (const step of steps) {
    await expect(title(page)).toContainText(step.title)
    if (step !== steps[0]) await expect(title(page)).toBeFocused()
    if (step.prediction) {
      await expect(page.locator('.caption')).toBeEmpty()
      await pressWithKeyboard(page, options(page).first())
      await expect(card(page).locator('.step-action')).toBeFocused()
    }
    if (step.stepThrough) {
      await pressWithKeyboard(page, button(page, 'Next transition'))
      await expect(page.locator('.transition-guard')).toContainText('Half-open')
      await page.keyboard.press('Enter')
    } else if (step.case) {
      await tabTo(page, card(page).getByLabel('Your answer'))
      await page.keyboard.type(readCaseAnswer(step))
      await page.keyboard.press('Enter')
    } else if (step.turn) {
      for (const { control, value } of listPictureMoves(page, step.turn)) {
        await title(page).focus()
        await tabTo(page, control)
        await (value === undefined ? page.keyboard.press('Enter') : stepHandleTo(control, value))
      }
      await tabTo(page, next(page, step), 'Shift+Tab')
    }
    // Unlike "Skip to result", faster playback exercises the automatic pause.
    else await speedUp(page)
    await expectResult(page, circuitBreaker, step, step.turn?.solution)
    if (step.key === 'no-breaker' || step.key === 'threshold') await expectAccessible(page)
    await pressWithKeyboard(page, next(page, step))
  }
  await expect(page.getByRole('heading', { name: 'Task 1.1:' })).toBeFocused()
  await expect(button(page, 'Practice')).toBeVisible()
  expect(errors).toEqual([])
})

test.describe('on a phone', () => {
  test.use(TOUCH_PHONE)

  test('a finger drags vertical handles without scrolling the page', async ({ page }) => {
    await dragVerticalHandles(page, await fingerOf(page))
  })

  test('a result that arrives below Next has a button that brings it into view', async ({ page }) => {
    await page.goto(addressOf('parts'))
    await waitForResult(page)
    // Playwright's own tap would scroll first, which already shows the result.
    const cue = (await button(page, 'See result').boundingBox())!
    await page.touchscreen.tap(cue.x + cue.width / 2, cue.y + cue.height / 2)
    await expect(button(page, 'See result')).toBeHidden()
    const { y, height } = (await page.locator('.step-outcome').boundingBox())!
    expect(y + height).toBeLessThanOrEqual((await card(page).locator('footer').boundingBox())!.y + 1)
  })

  test('a state that the text names, and the result of a prediction, come into view', async ({ page }) => {
    const { steps: gossip } = await loadLesson('gossip')
    await page.goto('./#/gossip?lesson=2')
    // The text can move while the picture and fonts load.
    await page.locator('#view .scene').first().waitFor()
    await page.evaluate(() => document.fonts.ready)
    await page.locator('.step-term[data-target^="rumor."]').first().tap()
    await expect(page.locator('#view .step-diagram')).toBeInViewport({ ratio: 0.99 })
    await page.goto(`./#/gossip?lesson=${gossip.findIndex(({ prediction }) => prediction) + 1}`)
    await options(page).first().tap()
    await speedUp(page)
    const result = page.locator('.step-result')
    await runUntil(page, result)
    await expect(result).toBeInViewport({ ratio: 1 })
    const { y, height } = (await result.boundingBox())!
    expect(y + height).toBeLessThanOrEqual((await card(page).locator('footer').boundingBox())!.y + 1)
  })

  test('a covered verdict has a button, and a drag does not move its own handle', async ({ page }) => {
    await page.goto(addressOf('tipping-point'))
    await runUntil(page, button(page, 'See verdict'))
    await expect(button(page, 'See verdict')).toBeInViewport()
    const handle = page.locator('#view .grip')
    const before = (await handle.boundingBox())!
    const touch = await page.context().newCDPSession(page)
    const at = (dx: number) => [{ x: before.x + before.width / 2 + dx, y: before.y + before.height / 2 }]
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0) })
    for (const dx of [60, 120, 180])
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(dx) })
    await expect(verdict(page)).toContainText('120/s')
    expect((await handle.boundingBox())!.y).toBe(before.y)
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect(button(page, 'See verdict')).toBeHidden()
  })

  test(
    'a finger meets every goal on the picture, which stays in view with the verdict and Next',
    release,
    async ({ page }) => {
      const errors = collectErrors(page)
      await page.goto('./#/circuit-breaker')
      for (const step of steps) {
        await expect(title(page)).toContainText(step.title)
        await expect(title(page)).toBeInViewport({ ratio: 1 })
        if (step.stepThrough) {
          await page.getByRole('tab', { name: 'Diagram' }).tap()
          await expect(page.locator('#view .step-diagram')).toBeInViewport()
          await page.getByRole('tab', { name: 'Overview' }).tap()
        }
        if (step.turn) await solveWithPointer(page, await fingerOf(page), step.turn)
        else await skipToResult(page, step)
        await expectResult(page, circuitBreaker, step, step.turn?.solution)
        if (step.turn) {
          const footer = (await card(page).locator('footer').boundingBox())!
          const { y, height } = (await verdict(page).boundingBox())!
          expect(y + height).toBeLessThanOrEqual(footer.y)
        }
        await expect(next(page, step)).toBeInViewport({ ratio: 1 })
        await expect(page.locator('#view')).toBeInViewport({ ratio: 0.99 })
        expect(await findLayoutFaults(page)).toEqual([])
        if (step !== steps.at(-1)) await next(page, step).tap()
      }
      await expectAccessible(page)
      await expect(page.getByRole('link', { name: 'Course overview' })).toHaveAttribute('href', '#/course')
      await page.getByRole('link', { name: 'Next lab' }).tap()
      await expect(page).toHaveTitle(/Rate limiting/)
      expect(errors).toEqual([])
    },
  )
})

test('a step’s own control never suspends the lesson, and a late goal does not finish it', async ({ page }) => {
  await page.goto(addressOf('parts'))
  // The text has its own slider only until the picture has loaded.
  await page.locator('#view').getByRole('slider', { name: 'Arrival rate' }).press('End')
  await waitForResult(page)
  await expect(card(page)).toContainText('the run with your settings')
  await button(page, 'Restore the step’s settings').click()
  await expectResult(page, circuitBreaker, stepOf('parts'))

  await goToStep(page, stepOf('tuning'))
  await showSolution(page)
  await page.getByRole('link', { name: 'Course', exact: true }).click()
  await expect(page.getByRole('article').first()).toContainText(
    `Continue at step ${steps.indexOf(stepOf('tuning')) + 1}`,
  )
  await page.goto('./#/circuit-breaker?lesson=99')
  await expect(page.getByText('This lesson has no step “99”.')).toBeVisible()
})

test('a miss gets the run at that value, the reasoning and another case', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/rate-limiting?lesson=11')
  await answerCase(page, 'many')
  await expect(card(page).getByRole('alert')).toHaveText('“many” is not a number of calls.')
  await answerCase(page, '60')
  await runUntil(page, verdict(page).filter({ hasText: /Not quite.*rejected.*60\s÷\s4\s=\s15\scalls/ }))
  await expectAccessible(page)
  await button(page, 'Try another case').click()
  await expect(title(page)).toBeFocused()
  await answerCase(page, '20 calls')
  await runUntil(page, verdict(page).filter({ hasText: 'Correct' }))
  await expect(button(page, /^Next (task|\(optional\)):/)).toBeVisible()
  expect(errors).toEqual([])
})

test('a case without traffic keeps its chart while it plays', async ({ page }) => {
  await page.goto('./#/rate-limiting?lesson=11')
  await button(page, 'Play').click()
  await runUntil(page, page.getByRole('region', { name: 'Playback' }).filter({ hasText: /00:0[1-5]\./ }))
  await expect(button(page, 'Pause')).toBeVisible()
  await expect(page.getByRole('figure', { name: 'Charts' })).toBeVisible()
})

test('a saved step beyond the end of the lesson opens its last step', async ({ page }) => {
  await page.addInitScript(() => {
    const progress = { labs: { 'circuit-breaker': { tourStep: 20 } } }
    localStorage.setItem(`setpoint.progress ${new URL('.', location.href).pathname}`, JSON.stringify(progress))
  })
  await page.goto('./#/circuit-breaker')
  await expect(button(page, `Step ${steps.length} of ${steps.length}`)).toBeVisible()
})

async function openLesson(page: Page, lab: AnyLab): Promise<readonly LessonStep[]> {
  const lesson = await loadLesson(lab.id)
  await page.setViewportSize(LAPTOP)
  await openWithinBudget(page, `#/${lab.id}`)
  return lesson.steps
}

async function expectResultToFit(page: Page, lab: AnyLab, step: LessonStep): Promise<void> {
  await expectResult(page, lab, step, step.turn?.solution)
  await expectToFit(page, step)
}

async function expectToFit(page: Page, step: LessonStep): Promise<void> {
  await expect
    .configure({ soft: true })
    .poll(() => findLayoutFaults(page), { message: `${step.key} at ${page.viewportSize()?.width} px` })
    .toEqual([])
}

/** A slider or a row of buttons that the picture has is not repeated in the step's text. */
async function expectEachControlOnce(page: Page, lab: AnyLab, step: LessonStep): Promise<void> {
  for (const { param } of listStepControls(step)) {
    const inPicture = page.locator(`.step-picture :is(.grip, .press-row > .press)[data-changes="${param}"]`)
    if ((await inPicture.count()) === 0) continue
    const control = card(page).locator('.control', { has: page.getByText(lab.params[param].label, { exact: true }) })
    await expect(control.locator('[type="range"], [type="radio"], [role="switch"], select')).toHaveCount(0)
  }
}

/** `tests/lessons` checks the result of every step of every lab without a browser. */
const taught = catalog.filter(({ hasLesson }) => hasLesson !== false)
const sample = sampleOf(taught, 3)

for (const lab of taught) {
  const suite = sample.includes(lab) ? {} : release
  testUncached(`${lab.id}: loads within its budget, and a goal is met on the picture`, suite, async ({ page }) => {
    const errors = collectErrors(page)
    const all = await openLesson(page, lab)
    let wasTouched = false
    for (const step of all) {
      if (!step.turn || wasTouched) continue
      if (step !== all[0]) await goToStep(page, step)
      await skipToResult(page, step)
      wasTouched = await solveGoal(page, step.turn)
      await expectResultToFit(page, lab, step)
      await expectEachControlOnce(page, lab, step)
    }
    expect(wasTouched, 'a goal can be met on the picture').toBe(true)
    expect(errors).toEqual([])
  })

  testUncached(
    `${lab.id}: every step fits each layout and shows the headless runner’s result`,
    release,
    async ({ page }) => {
      const errors = collectErrors(page)
      const all = await openLesson(page, lab)
      for (const step of all) {
        await expect(card(page)).toHaveAttribute('data-step', step.key)
        await (step.turn ? showSolution(page) : skipToResult(page, step))
        await expectResultToFit(page, lab, step)
        await expectEachControlOnce(page, lab, step)
        for (const size of [HALF_SCREEN, PHONE]) {
          await page.setViewportSize(size)
          await page.locator(`[data-layout="${size === PHONE ? 'phone' : 'tablet'}"]`).waitFor()
          await waitForResult(page)
          await expectToFit(page, step)
        }
        await page.setViewportSize(LAPTOP)
        if (step !== all.at(-1)) await button(page, 'Next').click()
      }
      expect(errors).toEqual([])
    },
  )
}

test('a step’s legend of bars gives a rate only under the pointer, so that it is not read as a total', async ({
  page,
}) => {
  await page.goto('./#/rate-limiting?lesson=7')
  await skipToResult(page, (await loadLesson('rate-limiting')).steps[6]!)
  const row = page.locator('.step-plot .chart-row').first()
  await expect(row.locator('.chart-value').first()).toHaveText(/\d/)
  await expect(row.locator('.chart-value').first()).toBeHidden()
  await page.getByRole('slider', { name: 'Chart cursor' }).hover()
  await expect(row.locator('.chart-value').first()).toBeVisible()
})
