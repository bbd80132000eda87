import { expect, type Locator, type Page, test } from '@playwright/test'
import { button, clockOf, collectErrors, eventOf, extended } from './page.ts'

const taken = (diagram: string, part: string): string => `[data-diagram="${diagram}"] [data-part="${part}"].d-taken`
const showing = (pattern: string): string => `text=/${pattern}/`

/**
 * The tab that each task must open, and an element that appears in it only once the run has exercised the mechanism.
 * For a diagram, that is one of its transitions after it has been taken.
 */
const expected: Readonly<Record<string, readonly [tab: string, evidence: string]>> = {
  '1.1': ['State machine', taken('machine', 'closes')],
  '1.2': ['Request flow', taken('flow', 'whenOpen')],
  '1.3': ['Threads', taken('threads', 'walksIn')],
  '2.1': ['Side by side', '.limiter[aria-label="Leaky queue"] >> text=/[1-9]\\d* · [1-9]/'],
  '2.2': ['Token bucket', taken('bucket', 'lacks')],
  '2.3': ['Multi-tier limits', taken('gates', 'userDenies')],
  '3.1': ['Acquisition', taken('acquisition', 'grant')],
  '3.2': ['Life cycle', taken('life', 'expires')],
  '3.3': ['Fencing', showing('stale write rejected')],
  '4.1': ['State machine', taken('machine', 'fillsUp')],
  '4.2': ['Flow', taken('flow', 'red')],
  '4.3': ['Sending side', taken('outbound', 'tcpSignals')],
  '5.1': ['Decision', taken('decision', 'skips')],
  '5.2': ['Anti-flapping', taken('machine', 'expires')],
  '5.3': ['Decision table', showing('applied')],
  '6.1': ['Overview', showing('round [1-9]')],
  '6.2': ['Merge', showing('Load tables of n')],
  '6.3': ['Detection', showing('[+]5.s')],
  '7.1': ['Aggregation', taken('flow', 'saysUnhealthy')],
  '7.2': ['Check', taken('check', 'timesOut')],
  '7.3': ['Dashboard', showing('FAIL')],
}

const link = (page: Page, name: string | RegExp): Locator => page.getByRole('link', { name })
const taskHeading = (page: Page, number: string): Locator => page.getByRole('heading', { name: `Task ${number}:` })

for (const exercise of [1, 2, 3, 4, 5, 6, 7]) {
  test(
    `the task links of exercise ${exercise} play the right diagrams`,
    exercise === 1 ? {} : extended,
    async ({ page }) => {
      const errors = collectErrors(page)
      await page.goto('./#/course')
      await expect(link(page, /^Task \d\.\d/)).toHaveCount(21)
      for (const [number, [tab, evidence]] of Object.entries(expected)) {
        if (!number.startsWith(`${exercise}.`)) continue
        await link(page, `Task ${number}`).click()
        await expect(taskHeading(page, number)).toBeVisible()
        await expect(button(page, 'Pause')).toBeVisible()
        const view = page.locator('.stage').getByRole('tabpanel', { name: tab, exact: true })
        await expect(view).toBeVisible()
        await expect(view.getByText('inactive in the current scenario')).toHaveCount(0)
        await page.getByLabel('Speed').selectOption(exercise === 5 ? '200' : '10')
        await expect(view.locator(evidence).first(), `task ${number}`).toBeAttached({ timeout: 20_000 })
        await link(page, 'Back to the course').click()
        await expect(link(page, `Task ${number}`)).toBeFocused()
      }
      await link(page, 'Solution in TypeScript')
        .nth(exercise - 1)
        .click()
      await expect(page.getByRole('tabpanel', { name: 'Code' }).locator('.listing')).toBeVisible()
      expect(errors).toEqual([])
    },
  )
}

test('"Start here" and the course continue at the first unfinished lab', async ({ page }) => {
  await page.addInitScript(() => {
    const labs = { 'circuit-breaker': { tourDone: true, solved: { a: {} } }, backpressure: { tourDone: true } }
    localStorage.setItem(`setpoint.progress ${new URL('.', location.href).pathname}`, JSON.stringify({ labs }))
  })
  await page.goto('./')
  await expect(link(page, 'Start here')).toHaveAttribute('href', '#/rate-limiting')
  await page.getByRole('link', { name: 'Course', exact: true }).first().click()
  await expect(page.getByText('2 of 20 labs finished')).toBeVisible()
  await expect(page.getByRole('article').first()).toContainText('Lesson finished · 1 challenge solved')
  await link(page, 'Continue with lab 2: Rate limiting').click()
  await expect(page).toHaveTitle('Rate limiting · Setpoint')
  await page.getByRole('link', { name: 'Course', exact: true }).click()
  await expect(link(page, '2 Rate limiting')).toBeFocused()
})

test('a task is found by search, survives a reload, and leads to its neighbours and the lesson', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('combobox', { name: 'Search' }).fill('task 3.2')
  await page.keyboard.press('Enter')
  await expect(taskHeading(page, '3.2')).toBeVisible()
  await button(page, 'Pause').click()
  await expect(page).toHaveURL(/at=.*course=3\.2/)
  await page.reload()
  await expect(taskHeading(page, '3.2')).toBeVisible()
  await link(page, 'Next task').press('Enter')
  await expect(taskHeading(page, '3.3')).toBeVisible()
  await link(page, 'Next task').press('Enter')
  await expect(taskHeading(page, '4.1')).toBeVisible()
  await link(page, 'Previous task').click()
  await expect(taskHeading(page, '3.3')).toBeVisible()
  await link(page, 'Open the lesson').click()
  await expect(page.getByRole('region', { name: 'Lesson step' })).toBeVisible()
})

test('an answer opens its run paused at the measured moment, and Back returns to it', async ({ page }) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  await page.goto('./#/course')
  await page.getByText('How should timeouts be set along a call chain?').click()
  const result = (await page.locator('details[open] .course-result').textContent()) ?? 'missing'
  expect(scripts.filter((url) => /\/(lab|steps)-[^/]*\.js$/.test(url))).toEqual([])
  await link(page, 'Run with deadlines').click()
  await expect.poll(() => clockOf(page)).toBe(29_000)
  await expect(button(page, 'Play')).toBeVisible()
  await expect(page.getByRole('tabpanel', { name: 'Workers at C' })).toBeVisible()
  await expect(page.locator('.course-result')).toHaveText(result)
  const event = await eventOf(page)
  await link(page, 'Run with 5 s timeouts').click()
  await expect.poll(() => eventOf(page)).not.toBe(event)
  await expect(link(page, 'Run with 5 s timeouts')).toHaveAttribute('aria-current', 'true')
  await expect(link(page, 'Run with deadlines')).toHaveAttribute('aria-current', 'false')
  await page.goBack()
  await page.goBack()
  await expect(link(page, 'Run with deadlines')).toBeInViewport()
})

test('a link with an unknown task opens its run and says so', async ({ page }) => {
  await page.goto('./#/circuit-breaker/slow?course=9.9')
  await expect(page.getByText('a task or answer that this lab does not have')).toBeVisible()
  await expect(button(page, 'Pause')).toBeVisible()
})

test('on a phone, a task starts with its diagram and has large links', extended, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('./#/course')
  await link(page, 'Task 7.1').click()
  await expect(page.locator('[data-diagram="flow"]')).toBeInViewport()
  expect((await link(page, 'Next task').boundingBox())?.height).toBeGreaterThanOrEqual(44)
  await link(page, 'Next task').click()
  await expect(page.locator('[data-diagram="check"]')).toBeInViewport()
})
