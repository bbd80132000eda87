import { expect, test } from '@playwright/test'
import { clockOf, extended } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 } })

test('the token bucket preset shows its flow and chart, and a query keeps the default scenario', async ({ page }) => {
  await page.goto('./#/rate-limiting/token-bucket')
  await expect(page.getByRole('button', { name: 'Scenarios Token bucket under a burst' })).toBeVisible()
  await expect(page.locator('.overview-diagram [data-diagram="bucket"]')).toBeVisible()
  await expect(page.locator('.chart-row[data-chart]').first()).toHaveAttribute('data-chart', 'tokens')
  await expect(page.locator('[data-param="refill"]')).toBeVisible()
  await page.goto('./#/rate-limiting?at=1000')
  await expect(page.getByRole('button', { name: 'Scenarios Burst across the boundary' })).toBeVisible()
  await expect(page.locator('[data-param="limit"]')).toBeVisible()
})

const links = [
  'circuit-breaker?at=9000',
  'rate-limiting?at=5800',
  'distributed-lock/contention?at=9000',
  'backpressure/cascade?at=12000',
  'autoscaling?at=100000',
  'gossip/death?at=9000',
  'health-checks/thundering?at=9000',
  'thundering-herd?at=6000',
  'cascading-timeouts/attempts?at=9000',
]

for (const link of links) {
  test(`${link}: the system view fits above the diagram without scrolling`, extended, async ({ page }) => {
    await page.goto(`./#/${link}`)
    await expect.poll(() => clockOf(page), { timeout: 30_000 }).toBe(Number(link.split('at=')[1]))
    await page.locator('.overview-diagram .d-drawing').waitFor({ timeout: 30_000 })
    await expect(page.locator('.overview-system :is(.system, .view-frame)').first()).toBeVisible()
    const scrolling = await page.locator('.overview-system *').evaluateAll((elements) =>
      elements
        .filter((element) => /auto|scroll/.test(getComputedStyle(element).overflow))
        .filter((element) => element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth)
        .map((element) => element.className),
    )
    expect(scrolling).toEqual([])
  })
}
