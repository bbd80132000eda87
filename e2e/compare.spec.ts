import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { findCutParts } from './in-view.ts'
import {
  button,
  clockOf,
  collectErrors,
  comparedRun,
  compareSettings,
  expectAccessible,
  openAt,
  openTool,
  playUntil,
  stepUntil,
} from './page.ts'
import { HALF_SCREEN, LAPTOP, PHONE, PROJECTOR } from './windows.ts'

test('one switch shows the same run without the mechanism, and Start over can be undone', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker/play?acts=3000:connectionErrors=1', 14_000)
  await page.getByRole('switch', { name: 'Without the breaker' }).click()
  const account = page.locator('.without-account')
  const failed = (row: string) =>
    page.locator(`[data-chart="${row}"] .chart-series`, { hasText: 'failed' }).locator('.chart-value')
  await expect(account).toHaveAttribute('data-kind', 'helps')
  await expect(failed('outcomes-other')).toHaveText(/^[1-9]/)
  const own = await failed('outcomes').textContent()
  const other = await failed('outcomes-other').textContent()
  expect(Number(other)).toBeGreaterThan(Number(own))
  await expect(account).toContainText(new RegExp(`${own} calls .* instead of ${other}\\b`))
  await expect(page.locator('.without .d-drawing')).toHaveCount(1)
  await expect(page.locator('[data-chart="outcomes-other"]')).toContainText('Calls/s, without')
  await expectAccessible(page)
  await expect(page).toHaveURL(/without=true/)
  await page.reload()
  await expect(account).toHaveAttribute('data-kind', 'helps')
  await button(page, 'Start over').click()
  await expect(account).toHaveAttribute('data-kind', 'same')
  await expect(page.getByRole('slider', { name: 'Connection errors', exact: true })).toHaveValue('0')
  await button(page, 'Undo Start over').click()
  await expect(account).toHaveAttribute('data-kind', 'helps')
  expect(errors).toEqual([])
})

test('two runs share their traffic and chart scales, and run B can be kept', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker?stop=at:7000', 1000)
  await compareSettings(page)
  const second = comparedRun(page, 'B')
  await expect(second.getByText('Same as A')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Run B' })).toHaveAttribute('aria-pressed', 'true')
  await page.locator('[data-param="failuresToOpen"]').getByRole('slider').focus()
  await page.keyboard.press('End')
  const chosen = await page.locator('[data-param="failuresToOpen"]').getByRole('slider').inputValue()
  await expect(second.getByText(/Failures to open/)).toBeVisible()
  await playUntil(page, 7000)
  await stepUntil(page, comparedRun(page, 'A').locator('.caption', { hasText: /the breaker opened|probing/ }))
  await expect(second.locator('.caption')).not.toContainText('opened')
  const scales = (run: string): Promise<readonly string[]> =>
    page
      .getByRole('region', { name: `Results of run ${run}` })
      .locator('.chart-scale')
      .allTextContents()
  // Run B never opens, so it counts more failures than run A and would otherwise have a larger scale.
  await page.getByRole('combobox', { name: 'Chart' }).selectOption('failures')
  await expect(async () => {
    expect(await scales('A')).toEqual([expect.stringMatching(/\d/)])
    expect(await scales('A')).toEqual(await scales('B'))
  }).toPass({ timeout: 15_000 })
  await second.getByRole('button', { name: 'Keep B' }).click()
  await expect(second).toBeHidden()
  await expect(page.locator('[data-param="failuresToOpen"]').getByRole('slider')).toHaveValue(chosen)
  expect(errors).toEqual([])
})

test('a comparison links to its first difference, can be shrunk, and survives a reload', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker?versus=failuresToOpen=10;openWait=1000', 1000)
  const difference = page.getByRole('region', { name: 'First difference' })
  await expect(difference).toContainText('(threshold 5): the breaker opened')
  await difference.getByRole('link').first().click()
  await expect.poll(() => clockOf(page)).toBeGreaterThan(7000)
  await expect(comparedRun(page, 'A').locator('.caption')).toContainText('opened')
  await difference.getByRole('button', { name: 'Shrink' }).click()
  await expect(page).toHaveURL(/versus=failuresToOpen=10&/)
  await page.reload()
  await expect(comparedRun(page, 'B').getByText(/Failures to open/)).toBeVisible()
  await expect(page.getByRole('region', { name: 'Outcomes' })).toContainText('of 10 seeds')
  await page.getByRole('button', { name: 'Comparison details' }).click()
  await expect(page.getByRole('region', { name: 'Outcomes' })).toBeHidden()

  await page.setViewportSize(PHONE)
  for (const run of ['A', 'B'] as const) {
    await page.getByRole('group', { name: 'Shown run' }).getByRole('button', { name: run }).click()
    const parts = ['.run-head', '.d-drawing', '.caption-text'].map((part) => `[aria-label="Run ${run}"] ${part}`)
    await expect.poll(() => findCutParts(page, parts)).toEqual([])
  }
  expect(await findCutParts(page, ['[data-param="arrivalRate"] .slider'])).toEqual([])
  await page.getByRole('tab', { name: 'Charts' }).click()
  await expect(difference).toBeInViewport()
  expect(errors).toEqual([])
})

test('while paused, run B’s chart has values even when it is off screen', async ({ page }) => {
  await openAt(page, '/circuit-breaker?versus=failuresToOpen=10', 1000)
  await page.getByRole('region', { name: 'First difference' }).getByRole('link').first().click()
  const chart = page.getByRole('region', { name: 'Results of run B' }).getByRole('img', { name: /^Calls per second/ })
  await expect(chart).toHaveAccessibleName(/at 00:07.*succeeded \d/)
})

test('in a narrow stage, the diagram gives way to the second picture, and returns when there is room', async ({
  page,
}) => {
  await page.setViewportSize(PROJECTOR)
  await openAt(page, '/health-checks/play?acts=5000:hang', 12_000)
  await page.getByRole('switch', { name: 'Without health checks' }).click()
  const diagram = page.locator('.without-diagram')
  await expect(page.locator('.without-picture').last()).toBeInViewport({ ratio: 0.99 })
  await expect(diagram).toHaveCount(0)
  await page.setViewportSize({ width: 1280, height: 768 })
  await expect(diagram).toBeInViewport({ ratio: 0.99 })
})

test('stacked pictures show their failures and every dependency whole', async ({ page }) => {
  await openAt(page, '/health-checks/play?queue=slow&acts=5000:arrivalRate=500;9000:arrivalRate=8&without=true', 16_000)
  const failed = page.locator('.health-scene .dropped-work > b:visible')
  await expect(failed).toHaveText([/\d{3} failed/, /\d{3} failed/])
  const measureCover = () =>
    failed.evaluateAll((labels) =>
      labels.map((label) => {
        const probes = label.closest('.health-scene')!.querySelector('.health-prober')!
        return Math.max(0, label.getBoundingClientRect().bottom - probes.getBoundingClientRect().top)
      }),
    )
  for (const size of [HALF_SCREEN, PROJECTOR, LAPTOP]) {
    await page.setViewportSize(size)
    await page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame)
    })
    await expect.configure({ soft: true }).poll(measureCover, `${size.width}`).toEqual([0, 0])
    await expect
      .configure({ soft: true })
      .poll(() => findCutParts(page, ['.without-picture [data-object="dependencies"] .scene-label']), `${size.width}`)
      .toEqual([])
  }
  await page.setViewportSize(PROJECTOR)
  await openTool(page, 'Present')
  await expect(button(page, 'Present lesson')).toBeVisible()
  await expect.poll(measureCover).toEqual([0, 0])
})
