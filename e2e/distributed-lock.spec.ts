import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { holdResponses, runUntil } from './lockstep.ts'
import { button, collectErrors, findViolations, openAt, openLab, openTool, openView, playUntil } from './page.ts'

test('pressing P pauses the holder', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/distributed-lock?preset=contention&stop=at:3500', 3000)
  await page.keyboard.press('p')
  await playUntil(page, 3500, '1')
  await expect(page.getByText(/(is|was) paused (while holding|for another)/).first()).toBeVisible()
  expect(errors).toEqual([])
})

test('the search finds and opens a violation without fencing, and finds none with fencing', async ({ page }) => {
  test.setTimeout(120_000)
  const errors = collectErrors(page)
  await openAt(page, '/distributed-lock?preset=contention', 500)
  await openTool(page, 'Goals')
  const card = page.getByRole('article', { name: 'Find a violation' })
  await card.getByRole('button', { name: 'Search with these settings' }).click()
  await card.getByText(/Found in run \d+, seed \d+/).waitFor()
  await card.getByRole('button', { name: 'Open this run' }).click()
  const why = page.getByRole('tabpanel', { name: 'Why' })
  await expect(why.getByText('Guard')).toBeVisible()
  await expect(page.locator('.caption')).toContainText('Conflict')
  await expect(page).toHaveURL(/#\/distributed-lock\/.*at=/)

  // The search is started before the worker has confirmed the new setting.
  const release = await holdResponses(page)
  await page.getByRole('combobox', { name: 'Fencing token check' }).selectOption('published')
  await openTool(page, 'Goals')
  await card.getByLabel('Number of runs').fill('60')
  await card.getByRole('button', { name: 'Search with these settings' }).click()
  await release()
  await card.getByText(/No violation found in 60 runs. This is not a proof/).waitFor()
  expect(errors).toEqual([])
})

test('the sequence diagram highlights the current message and branch, and marks lost requests', async ({ page }) => {
  const errors = collectErrors(page)
  await openLab(page, '/distributed-lock?preset=contention')
  await openView(page, 'Lock acquisition')
  const view = page.locator('#view')
  await runUntil(page, view.locator('.d-edge.d-last'))
  await runUntil(page, view.locator('.d-branch.d-on'))
  await expect(view.locator('.d-lost')).toHaveCount(0)
  await page.goto('./#/distributed-lock?preset=contention&loss=0.5')
  await runUntil(page, view.locator('.d-lost .d-cross:visible'))
  expect(errors).toEqual([])
})

test('a paused user reads a message by keyboard, rewinds to its flight, drops it and undoes that', async ({ page }) => {
  // The first heartbeat has arrived, but is still drawn.
  await openAt(page, '/distributed-lock/play', 1850)
  const heartbeat = page.getByRole('button', { name: /heartbeat to the lock service/ })
  const card = page.getByRole('group', { name: 'Message' })
  await expect(heartbeat).toHaveAccessibleName(/arrived$/)
  await heartbeat.press('Enter')
  await expect(card).toContainText(/TTL of 1.5 s and token 1\d\d/)
  for (const action of ['Rewind to drop or delay it', 'Drop']) {
    await expect(button(page, action)).toBeVisible()
    await expect(card.locator('p')).toBeFocused()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
  }
  await expect(page.getByText(/manually dropped: client \d’s heartbeat/).first()).toBeVisible()
  await expect(page).toHaveURL(/dropMessage/)
  expect(await findViolations(page, '#view')).toEqual([])
  await button(page, 'Undo Drop a message').click()
  await expect(heartbeat).toHaveAccessibleName(/in flight$/)
  await button(page, 'Play').click()
  await runUntil(page, async () => (await page.locator('.scene-message').count()) === 0)
})
