import { expect, type Page, test } from '@playwright/test'
import { button, collectErrors, extended, openAt, openLab } from './page.ts'

/** Returns the page's horizontal overflow in pixels. */
const overflow = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('the timeline, settings and log are reachable without horizontal scrolling', async ({ page }) => {
    const errors = collectErrors(page)
    await openLab(page)
    expect(await overflow(page)).toBe(0)
    await expect(page.getByRole('slider', { name: 'Position in the run' })).toBeVisible()
    await expect(page.getByRole('slider', { name: 'Arrival rate' })).toBeVisible()
    await page.getByRole('tab', { name: 'Log' }).tap()
    await expect(page.getByRole('searchbox', { name: 'Filter the log' })).toBeVisible()
    expect(errors).toEqual([])
  })

  test('touch targets are 44 pixels high', async ({ page }) => {
    await openLab(page)
    const sizes = await page
      .locator('.playback button, .playback select, .top-bar .icon-button, .column-head button')
      .evaluateAll((elements) => elements.map((element) => element.getBoundingClientRect().height))
    expect(sizes.length).toBeGreaterThan(8)
    expect(sizes.filter((height) => height < 43)).toEqual([])
  })

  test('a menu opens the other views, and the page scrolls to the last chart', async ({ page }) => {
    await openLab(page, '/gossip')
    await page.getByRole('button', { name: 'All views' }).tap()
    await page.getByRole('menuitemradio', { name: 'Merge' }).tap()
    await expect(page.getByRole('tabpanel', { name: 'Merge' })).toBeVisible()
    const lastChart = page.locator('.chart-row[data-chart]').last()
    await lastChart.scrollIntoViewIfNeeded()
    await expect(lastChart).toBeInViewport()
  })

  test('pinching zooms a diagram', async ({ page }) => {
    await openAt(page, '/circuit-breaker', 5000)
    const drawing = page.locator('.diagram-window svg.d-drawing').first()
    const before = await drawing.boundingBox()
    const box = await page.locator('.diagram-window').first().boundingBox()
    if (!before || !box) throw new Error('no diagram is shown')
    const x = box.x + box.width / 2
    const y = box.y + box.height / 2
    const touch = await page.context().newCDPSession(page)
    const fingers = (apart: number) => [x - apart, x + apart].map((at, id) => ({ x: at, y, id }))
    for (const apart of [30, 45, 60, 90]) {
      const type = apart === 30 ? 'touchStart' : 'touchMove'
      await touch.send('Input.dispatchTouchEvent', { type, touchPoints: fingers(apart) })
    }
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect.poll(async () => (await drawing.boundingBox())?.width).toBeGreaterThan(before.width * 1.5)
  })

  test('the home page fits', async ({ page }) => {
    await page.goto('./')
    await expect(page.locator('.showcase .d-drawing')).toBeVisible()
    expect(await overflow(page)).toBe(0)
  })
})

for (const [width, height] of [
  [320, 640],
  [320, 256],
  [720, 450],
  [1024, 768],
] as const) {
  test(`at ${width} by ${height} nothing is cut off and the run can be paused`, extended, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openLab(page)
    expect(await overflow(page)).toBe(0)
    await button(page, 'Pause').click()
    await expect(button(page, 'Play')).toBeVisible()
    await page.goto('./#/')
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    expect(await overflow(page)).toBe(0)
  })
}

test('every page fits a window of 320 pixels', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 })
  for (const address of ['./#/', './#/course', './#/glossary', './#/about', './#/no-such-lab']) {
    await page.goto(address)
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    expect(await overflow(page), address).toBe(0)
  }
})

test('all three columns fit a window of 1024 pixels', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openLab(page)
  for (const name of ['Lesson', 'Overview', 'Charts']) {
    await expect(page.getByRole('tab', { name, exact: true })).toBeInViewport()
  }
  expect(await overflow(page)).toBe(0)
})
