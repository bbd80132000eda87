import { expect, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { measureControls } from './in-view.ts'
import { runFor, runUntil } from './lockstep.ts'
import {
  button,
  collectErrors,
  compareSettings,
  expectAccessible,
  openAllSettings,
  openAt,
  openLab,
  openTool,
  openView,
  showSystemView,
  unfoldPlayback,
} from './page.ts'

const leftWidth = (page: Page): Promise<number> => page.locator('#left').evaluate(({ clientWidth }) => clientWidth)

/** Drags a slider to a fraction of its track without releasing the mouse button. */
async function holdSliderAt(page: Page, param: string, fraction: number): Promise<void> {
  const slider = page.locator(`[data-param="${param}"]`).getByRole('slider')
  await slider.hover({ position: { x: 8, y: 8 } })
  const { x, y, width } = (await slider.boundingBox())!
  await page.mouse.down()
  await page.mouse.move(x + width * fraction, y + 8, { steps: 5 })
}

test('columns resize and collapse by keyboard and are restored after a reload', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker', 9000)
  const initial = await leftWidth(page)
  await page.setViewportSize({ width: 2400, height: 900 })
  await expect.poll(() => leftWidth(page)).toBeGreaterThan(400)
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect.poll(() => leftWidth(page)).toBe(initial)
  await page.getByRole('separator', { name: 'Resize settings' }).press('ArrowRight')
  await expect.poll(() => leftWidth(page)).toBeGreaterThan(320)
  const resized = await leftWidth(page)
  await page.keyboard.press('v')
  await expect.poll(() => leftWidth(page)).toBe(36)
  await page.reload()
  await page.getByRole('button', { name: 'Expand settings' }).click()
  await expect.poll(() => leftWidth(page)).toBe(resized)
  await expect(page.getByRole('button', { name: 'Expand results' })).toBeVisible()
  expect(errors).toEqual([])
})

test('dragging the load and failure sliders changes the diagram, caption and chart during playback', async ({
  page,
}) => {
  await openLab(page, '/circuit-breaker/outage?acts=')
  const chart = page.getByRole('img', { name: /^Calls/ })
  const rate = async (series: string): Promise<number> => {
    const label = (await chart.getAttribute('data-readout')) ?? ''
    return Number(new RegExp(`${series} ([\\d.]+)`).exec(label)?.[1])
  }
  const open = page.locator('.overview-diagram .d-current[data-state="open"]')
  await runUntil(page, async () => (await rate('succeeded')) < 25)
  await holdSliderAt(page, 'arrivalRate', 0.7)
  await runUntil(page, async () => (await rate('succeeded')) > 35)
  await page.mouse.up()
  await expect(open).toHaveCount(0)

  await holdSliderAt(page, 'connectionErrors', 1)
  await runUntil(page, () => open.isVisible())
  // Read without retrying: the caption must tell the response within a second.
  await runFor(page, 1000)
  expect(await page.locator('.caption-text').textContent()).toMatch(/opened|probing/)
  await runUntil(page, async () => (await rate('succeeded')) === 0)
  await expect(button(page, 'Pause')).toBeVisible()
})

test('a step gives its deciding value and links to Why', async ({ page }) => {
  await openAt(page, '/circuit-breaker', 7858)
  await page.getByRole('button', { name: 'Next transition' }).click()
  await expect(page.getByTestId('guard')).toContainText(/Closed → Open.*5.*threshold is 5/)
  await page.getByRole('button', { name: 'Next transition' }).click()
  await expect(page.getByTestId('guard')).toContainText('Open → Half-open')
  await page.keyboard.press('Shift+Comma')
  await expect(page.getByTestId('guard')).toContainText('Closed → Open')
  await expectAccessible(page)
  await button(page, 'Why?').click()
  await button(page, 'Details').click()
  await expect(page.locator('.rule')).toContainText(/5.*≥.*5/)
  await openTool(page, 'Run details')
  await expect(page.getByTestId('run-digest')).toHaveText(/^[0-9a-f]{16}$/)
})

test('settings are searchable, and neither a message nor a warning moves one', async ({ page }) => {
  await openAt(page, '/circuit-breaker?profile=polly&minimumCalls=5&arrivalRate=2', 1000)
  await openAllSettings(page)
  const measure = () => measureControls(page, '.settings :is(.slider, select, .switch, .act)')
  const places = await measure()
  const field = page.locator('[data-param="minimumCalls"]').getByRole('textbox')
  const message = page.getByText('The value stays at')
  const warning = page.locator('.control-warning', { hasText: 'The breaker opens late or never.' })
  for (const [text, note] of [
    ['many', message],
    ['100', warning],
  ] as const) {
    await expect(note).toBeHidden()
    await field.fill(text)
    await field.press('Enter')
    await expect(note).toBeInViewport({ ratio: 0.99 })
    expect(await measure()).toEqual(places)
  }
  await expect(message).toBeHidden()
  await page.getByRole('searchbox', { name: 'Search settings' }).fill('recovery timeout')
  await expect(page.locator('.all-settings [data-param="openWait"]')).toBeVisible()
  await expect(page.locator('.all-settings [data-param="arrivalRate"]')).toHaveCount(0)
})

test('an inactive view changes the setting that it needs, and says so', async ({ page }) => {
  await openAt(page, '/distributed-lock', 1000)
  await expect(page.locator('#view-election')).toHaveCount(0)
  await openView(page, 'Leader election')
  await expect(page.getByText(/^This view set /).first()).toBeVisible()
  await expect(page.locator('[data-param="leaseDuration"]')).toBeVisible()
  const results = (await page.getByRole('tabpanel', { name: 'Charts' }).boundingBox())!
  expect((await page.locator('.notice').first().boundingBox())!.y).toBeGreaterThanOrEqual(results.y + results.height)
  await expect(page.locator('.inactive-notice')).toHaveCount(0)
})

test('the system view collapses before the diagram and can be reopened', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 480 })
  await openAt(page, '/health-checks', 1000)
  await expect(page.getByRole('button', { name: 'System view' })).toHaveAttribute('aria-expanded', 'false')
  await showSystemView(page)
  await expect(page.locator('.overview-system .view-pane')).toBeVisible()
})

test('the notice that fencing is off leaves a low window its picture', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 620 })
  await openAt(page, '/distributed-lock/play', 3000)
  await page.getByRole('combobox', { name: 'Fencing token check' }).selectOption('none')
  await expect(page.locator('.off-notice')).toBeVisible()
  await expect(page.locator('.guide')).toBeVisible()
  // The picture shrinks or collapses a frame after the notice appears.
  await expect.poll(async () => (await page.locator('.overview-system').boundingBox())!.height).toBeLessThan(160)
  await expect(page.locator('.overview-system .view-pane')).toBeVisible()
})

test('during Compare settings, Export uses the settings of your run', async ({ page }) => {
  await openAt(page, '/circuit-breaker', 9000)
  await compareSettings(page)
  await page.locator('[data-param="openWait"]').getByRole('textbox').fill('17')
  await page.keyboard.press('Enter')
  await expect(page.locator('.without-picture').first()).toContainText(/recovery timeout at 17\ss/)
  await openTool(page, 'Export')
  const dialog = page.getByRole('dialog', { name: 'Export' })
  await expect(dialog.locator('.code')).toContainText('17s')
  const download = page.waitForEvent('download')
  await dialog.getByRole('button', { name: 'Charts as CSV: Download' }).click()
  expect((await download).suggestedFilename()).toBe('circuit-breaker-charts.csv')
})

test('a phone shows the diagram first and pins playback while the page scrolls', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 })
  await openAt(page, '/circuit-breaker', 9000)
  await expect(page.locator('.d-drawing')).toBeInViewport({ ratio: 0.99 })
  await openTool(page, 'Run details')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320)
  await expectAccessible(page)
})

test('the speed menu is wide enough for its longest option', async ({ page }) => {
  await openAt(page, '/circuit-breaker', 1000)
  await unfoldPlayback(page)
  const menu = page.getByLabel('Speed')
  await menu.selectOption('3600')
  for (const width of [1280, 390, 320]) {
    await page.setViewportSize({ width, height: 768 })
    await expect(menu).toBeInViewport({ ratio: 1 })
    const spare = await menu.evaluate((select: HTMLSelectElement) => {
      const { fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(select)
      const text = document.body.appendChild(document.createElement('span'))
      Object.assign(text.style, { fontSize, fontFamily, position: 'fixed' })
      text.textContent = select.selectedOptions[0]!.text
      const needed = text.offsetWidth + Number.parseFloat(paddingLeft) + Number.parseFloat(paddingRight)
      text.remove()
      return select.clientWidth - needed
    })
    expect(spare).toBeGreaterThanOrEqual(0)
  }
})

test('Play says when a step’s mechanism is off, turns it on and explains the transition', async ({ page }) => {
  await page.goto('./#/circuit-breaker?lesson=1')
  await button(page, 'Open in Play').click()
  await button(page, 'Enable breaker').click()
  await expect(page.locator('.off-notice')).toBeHidden()
  await button(page, 'Why?').click()
  await expect(page.getByTestId('reasoning')).toContainText('reset')
})
