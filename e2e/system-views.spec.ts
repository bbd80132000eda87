import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { clockOf } from './page.ts'

test('the token bucket preset shows its flow and chart, and a query keeps the default scenario', async ({ page }) => {
  await page.goto('./#/rate-limiting/token-bucket')
  await expect(page.getByRole('button', { name: 'Scenarios Token bucket under a burst' })).toBeVisible()
  await expect(page.locator('.overview-diagram [data-diagram="bucket"]')).toBeVisible()
  await runUntil(page, page.locator('.chart-row[data-chart]'))
  await expect(page.locator('.chart-row[data-chart]').first()).toHaveAttribute('data-chart', 'tokens')
  await expect(page.locator('[data-param="refill"]')).toBeVisible()
  await page.goto('./#/rate-limiting?at=1000')
  await expect(page.getByRole('button', { name: 'Scenarios Burst across the boundary' })).toBeVisible()
  await expect(page.locator('[data-param="limit"]')).toBeVisible()
})

// Neighbours differ in their times, so that the clock shows when the next lab has opened.
const links = [
  'circuit-breaker?at=9000',
  'rate-limiting?at=5800',
  'distributed-lock/contention?at=9000',
  'backpressure/cascade?at=12000',
  'gossip/death?at=9000',
  'autoscaling?at=100000',
  'health-checks/thundering?at=9000',
  'thundering-herd?at=6000',
  'cascading-timeouts/attempts?at=9000',
]

test('the system view fits above the diagram without scrolling', async ({ page }) => {
  for (const link of links) {
    await page.goto(`./#/${link}`)
    await expect.poll(() => clockOf(page)).toBe(Number(link.split('at=')[1]))
    await page.locator('.overview-diagram .d-drawing').waitFor()
    await expect(page.locator('.overview-system :is(.system, .view-frame)').first()).toBeVisible()
    const listScrolling = () =>
      page.locator('.overview-system *').evaluateAll((elements) =>
        elements
          .filter((element) => /auto|scroll/.test(getComputedStyle(element).overflow))
          .filter((element) => element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth)
          .map((element) => element.className),
      )
    await expect.poll(listScrolling, link).toEqual([])
  }
})
