import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, collectErrors, eventOf, findViolations, openAt, runPast } from './page.ts'
import { LAPTOP } from './windows.ts'

const ANSWER = 'Nobody sees the present, and no two see the same past.'
const answer = (page: Page) => page.getByRole('textbox', { name: 'Your answer', exact: true })

/** Opens Reflection and pauses its example run. */
async function open(page: Page): Promise<void> {
  await page.goto('./#/reflection')
  await runPast(page, 0)
  await button(page, 'Pause').click()
}

async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  return readFile(await file.path())
}

test('an answer survives a reload, syncs to a second tab, and is restored after deletion', async ({
  page,
  context,
}) => {
  const errors = collectErrors(page)
  await open(page)
  await expect(page.getByText('A crashed node, a slow node')).toBeHidden()
  await answer(page).fill(ANSWER)
  await page.reload()
  await expect(answer(page)).toHaveValue(ANSWER)
  await expect(page.getByText('A crashed node, a slow node')).toBeVisible()
  await button(page, 'Pause').click()
  const other = await context.newPage()
  await open(other)
  await answer(other).fill('Shorter.')
  await expect(answer(page)).toHaveValue('Shorter.')
  await button(page, 'Delete this entry').click()
  await expect(other.getByText('Removed (1)')).toBeVisible()
  await button(page, 'Undo').click()
  await expect(answer(other)).toHaveValue('Shorter.')
  expect(errors).toEqual([])
})

test('a bookmark plays in Reflection, opens in its lab at the same event, and Back returns to it', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/distributed-lock?preset=pause', 8200)
  const event = await eventOf(page)
  await page.keyboard.press('n')
  await page.getByLabel('Bookmark caption').fill('Two holders.')
  await page.getByRole('link', { name: 'Reflection' }).click()
  await button(page, 'Show Distributed lock, 8.2 s').click()
  const stage = page.getByRole('region', { name: 'Run', exact: true })
  await expect(stage.getByTestId('clock')).toHaveText('00:08.200')
  await button(page, 'Open in the lab').click()
  await expect.poll(() => eventOf(page)).toBe(event)
  await page.goBack()
  await expect(stage).toContainText('Two holders.')
  await button(page, 'Play').click()
  await runPast(page, 8200)
  expect(errors).toEqual([])
})

test('an example run stops at its end and shows its result, also after returning from its lab', async ({ page }) => {
  await page.goto('./#/reflection?question=1&run=fenced')
  await runPast(page, 0)
  await page.getByRole('slider', { name: 'Position' }).fill('9702')
  await expect(page.getByTestId('clock')).toHaveText('00:09.702')
  await button(page, 'Play').click()
  await runUntil(page, () => page.getByText('There was no conflict.').isVisible())
  await button(page, 'Open in the lab').click()
  await expect(page).toHaveTitle(/Distributed lock/)
  await page.goBack()
  await expect(page.getByText('There was no conflict.')).toBeVisible()
  await expect(button(page, 'Play')).toBeVisible()
})

test('notes are unchanged after export and import', async ({ page }) => {
  await open(page)
  await answer(page).fill(ANSWER)
  await button(page, 'Add bookmark').click()
  const buffer = await download(page, 'Export notes')
  await page.evaluate(() => localStorage.clear())
  await page.reload()
  await button(page, 'Pause').click()
  await expect(answer(page)).toHaveValue('')
  await page.locator('input[type=file]').setInputFiles({ name: 'notes.md', mimeType: 'text/markdown', buffer })
  await expect(page.getByRole('dialog')).toContainText('1 new, 0 the same, 0 different')
  await button(page, 'Add to my notes').click()
  const belowTitle = (file: Buffer) => String(file).split('\n').slice(1)
  expect(belowTitle(await download(page, 'Export notes'))).toEqual(belowTitle(buffer))
  await button(page, 'Undo').click()
  await expect(answer(page)).toHaveValue('')
})

test('when storage fails, the text is retained and a warning shows until the notes are exported', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await open(page)
  await expect(page.getByRole('alert')).toContainText('storage is full or disabled')
  await answer(page).fill(ANSWER)
  expect(String(await download(page, 'Save as a file'))).toContain(ANSWER)
  await expect(page.getByRole('alert')).toBeHidden()
  await expect(answer(page)).toHaveValue(ANSWER)
})

test('notes from a newer version are preserved and offered as a file', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('setpoint.notebook /', '{"version":2}'))
  await open(page)
  await answer(page).fill(ANSWER)
  await expect(page.getByText('saved in this browser')).toBeVisible()
  expect(String(await download(page, 'Save as a file'))).toBe('{"version":2}')
})

test('at 320 px the page is accessible, and a bookmark and an answer can be added by keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 })
  await page.goto('./#/reflection')
  await expect(button(page, 'Pause')).toBeVisible()
  await page.keyboard.press('4')
  await expect(button(page, 'Add 5 instances')).toBeVisible()
  await page.keyboard.press('Space')
  await page.keyboard.press('n')
  for (let stops = 0; stops < 50 && (await page.locator('textarea:focus').count()) === 0; stops += 1) {
    await page.keyboard.press('Tab')
  }
  await page.keyboard.type('1 n')
  await expect(answer(page)).toHaveValue('1 n')
  await expect(page.getByRole('tab', { name: /^4.*written/, selected: true })).toBeVisible()
  await expect(button(page, /^Show Oscillation/)).toHaveCount(1)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320)
  expect(await findViolations(page)).toEqual([])
})

test('Pause and the list of runs are in the window while a run plays', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await page.goto('./#/reflection?question=4')
  await runPast(page, 0)
  await expect(button(page, 'Pause')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('list', { name: 'Runs' })).toBeInViewport({ ratio: 1 })
})
