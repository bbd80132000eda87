import { expect, type Locator, type Page } from '@playwright/test'
import { encodeAnswerLink } from '../src/course/answers/task-link.ts'
import { labIds } from '../src/labs/catalog.ts'
import { drag } from './drawing.ts'
import { test } from './fixtures.ts'
import { button, clockOf, collectErrors, eventOf, expectAccessible, readSharedLink, release } from './page.ts'
import { LAPTOP, PHONE } from './windows.ts'

const link = (page: Page, name: string | RegExp): Locator => page.getByRole('link', { name })
const taskHeading = (page: Page, number: string): Locator => page.getByRole('heading', { name: `Task ${number}:` })

const verdictOf = (page: Page): Locator => page.locator('.task-verdict')

async function expectOneDone(page: Page): Promise<void> {
  await button(page, 'Practice').click()
  await expect(page.getByRole('menuitem', { name: /Done/ })).toHaveCount(1)
  await page.keyboard.press('Escape')
}

test('a task fails with its cause, is solved, saved and shared, and leads on', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/course')
  await link(page, 'Task 1.3').click()
  await button(page, 'Check').click()
  await expect(verdictOf(page)).toContainText('Threads overwrote each other’s updates')
  await expect.poll(() => clockOf(page)).toBeLessThan(1000)
  await page.getByRole('switch', { name: /^Lock/ }).click()
  await expect(verdictOf(page)).toHaveCount(0)
  await page.getByRole('slider', { name: 'Critical section time' }).press('Home')
  await page.reload()
  await button(page, 'Check').click()
  await expect(verdictOf(page)).toContainText('Solved')
  await expectOneDone(page)
  await button(page, 'Share').click()
  const shared = await readSharedLink(page)
  await page.keyboard.press('Escape')
  await link(page, /^Next \(optional\)/).click()
  await expect(page.getByRole('heading', { name: /^Task: / })).toBeFocused()
  await page.goBack()
  await expect(taskHeading(page, '1.3')).toBeVisible()
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name: 'Start over' }).click()
  await button(page, 'Keep as my answer').click()
  await page.goto(shared)
  await expect(page.getByRole('switch', { name: /^Lock/ })).toBeChecked()
  await button(page, 'Back to my answer').click()
  await expect(page.getByRole('switch', { name: /^Lock/ })).not.toBeChecked()
  expect(errors).toEqual([])
})

for (const viewport of [LAPTOP, PHONE]) {
  test(
    `at ${viewport.width} px, a challenge explains a miss beside its picture, is solved and leads on`,
    viewport.width === 390 ? {} : release,
    async ({ page }) => {
      const errors = collectErrors(page)
      await page.setViewportSize(viewport)
      await page.goto('./#/circuit-breaker?challenge=outage&check')
      await expect(verdictOf(page)).toContainText('kept rejecting calls')
      await expect(page.getByText('goal missed').first()).toBeAttached()
      await expect(page.locator('.metric').first()).toContainText(/1\.\d+% +at the end.*3\.\d+% now/)
      await expect(page.getByRole('list', { name: 'Requirements' })).toContainText(
        'at most 4 s: missed Your result: 5 s',
      )
      const picture = page.locator('.step-picture')
      const timeout = page.getByRole('textbox', { name: /^Recovery timeout in/ })
      for (const part of [picture, timeout, verdictOf(page)]) await expect(part).toBeInViewport({ ratio: 0.99 })
      await expectAccessible(page)
      for (const key of ['Home', 'ArrowRight'])
        await picture.getByRole('slider', { name: /^Failures to open/ }).press(key)
      await expect(verdictOf(page)).toHaveCount(0)
      await expect(page.getByText('Your result: 5 s')).toBeHidden()
      await timeout.fill('3.5 s')
      await timeout.press('Enter')
      await button(page, 'Check').click()
      await expect(link(page, /^Next \(optional\)/)).toBeInViewport({ ratio: 1 })
      await expectOneDone(page)
      await timeout.fill('9 s')
      await timeout.press('Enter')
      await button(page, 'Restore my passing answer').click()
      await expect(link(page, /^Next \(optional\)/)).toBeInViewport({ ratio: 1 })
      expect(errors).toEqual([])
    },
  )
}

test('a verdict keeps the last of several goals and the editor in view, and calls no final value “so far”', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP)
  const arrows = [
    'Free --> Held : acquire',
    'Held --> Free : release',
    'Held --> Free : after ttl',
    'Held --> Held : extend',
  ]
  const design = ['stateDiagram-v2', '%% setpoint: 2', '[*] --> Free', ...arrows].join('\n')
  await page.goto(`./#${encodeAnswerLink('distributed-lock', '3.2', { design })}`)
  await button(page, 'Check').click()
  await expect(page.locator('.task-requirements > [data-tone="failed"]')).toBeInViewport({ ratio: 0.9 })
  await expect(page.locator('.metric').first()).toContainText(/^Valid writes\d+ +at the end/)
  await drag(page, 'Held', 'Held')
  for (const shown of [button(page, 'Done'), page.locator('.design-workspace'), page.locator('.step-plot')])
    await expect(shown).toBeInViewport({ ratio: 0.99 })
  await expect(page.locator('.design-popover')).toHaveAttribute('data-place', 'beside')
})

test('a link with course=1.1 shows its run and leads to the task', async ({ page }) => {
  await page.goto('./#/circuit-breaker/outage?acts=5000:kill;13000:heal&at=20000&picture=machine&course=1.1&end')
  await expect(page.locator('[data-diagram="machine"] [data-part="closes"].d-taken').first()).toBeAttached()
  await link(page, 'Open the task').click()
  await expect(button(page, 'Check')).toBeVisible()
})

test('the home page and the course continue at the first unfinished lesson or task', async ({ page }) => {
  await page.addInitScript(() => {
    const designs = { stop: '', return: '', probe: '' }
    const labs = { 'circuit-breaker': { tourDone: true, designs }, hysteresis: { tourDone: true } }
    localStorage.setItem(`setpoint.progress ${new URL('.', location.href).pathname}`, JSON.stringify({ labs }))
  })
  await page.goto('./')
  await link(page, 'Continue the course, 3 of 8').click()
  await expect(page).toHaveURL(/#\/rate-limiting\?lesson=1$/)
  await page.goBack()
  await page.getByRole('link', { name: 'Course', exact: true }).first().click()
  // The course lists the reflection after the catalog's labs.
  await expect(page.getByText(`1 of ${labIds.length + 1} labs finished`)).toBeVisible()
  await expect(page.getByRole('article').first()).toContainText(/2 of \d+ done/)
  await link(page, 'Continue with task 1.2').click()
  await expect(taskHeading(page, '1.2')).toBeFocused()
  await page.getByRole('link', { name: 'Course', exact: true }).click()
  await expect(link(page, /^Task 1\.2/)).toBeFocused()
  await link(page, 'Write the code Token bucket').click()
  await button(page, 'Show reference').click()
  await link(page, 'Watch the built-in mechanism').click()
  await expect(page.getByRole('tabpanel', { name: 'Code' }).locator('.listing')).toBeVisible()
})

test('the course leads with one evening, and Back reopens the folded challenges', async ({ page }) => {
  await page.goto('./#/course')
  await expect(page.getByRole('region', { name: 'One evening' }).getByRole('listitem')).toHaveCount(8)
  const challenge = link(page, /Survive a 30 s outage/)
  await expect(challenge).toBeHidden()
  await page.getByRole('article').first().getByText('5 optional tasks').click()
  await challenge.click()
  await expect(button(page, 'Practice')).toBeVisible()
  await page.goBack()
  await expect(challenge).toBeInViewport()
})

test('the code editor can be enlarged, and Run shows the output again', async ({ page }) => {
  await page.goto('./#/api-gateway?task=code')
  const output = page.getByRole('region', { name: 'Output' })
  await button(page, 'Enlarge editor').click()
  await expect(output).toBeHidden()
  await button(page, 'Run').click()
  await expect(output).toBeVisible()
})

test('an answer opens its run paused at the measured moment, and Back returns to it', async ({ page }) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  await page.goto('./#/course')
  await page.locator('#course-cascading-timeouts').getByText('worked answers').click()
  await page.getByText('How should timeouts be set along a call chain?').click()
  const result = (await page.locator('.course-answer[open] .course-result').textContent()) ?? 'missing'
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

test('on a phone, a task is found by search and fits the screen', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto('./')
  await page.getByRole('combobox', { name: 'Search' }).fill('task 1.3')
  await page.keyboard.press('Enter')
  await expect(taskHeading(page, '1.3')).toBeInViewport()
  expect((await button(page, 'Check').boundingBox())?.height).toBeGreaterThanOrEqual(44)
  await button(page, 'Check').click()
  await verdictOf(page).waitFor()
  await expect(verdictOf(page)).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await expectAccessible(page)
})
