import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { runUntil } from './lockstep.ts'
import { button, clockOf, collectErrors, openAt, readSharedLink } from './page.ts'

const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'Your code in TypeScript' })
const verdict = (page: Page): Locator => page.locator('.task-verdict')

async function write(page: Page, text: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

const limiter = (body: string): string => `export class TokenBucket {\n  allow(key, now) {\n    ${body}\n  }\n}`

test('a coding task names the broken rule and its calls, and a link keeps the saved code', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/rate-limiting?task=code')
  await button(page, 'Check').click()
  await expect(verdict(page)).toContainText('returned true. Expected false.')
  await expect(page.getByRole('table').getByRole('row').last()).toContainText('Expected false')
  await expect.poll(() => clockOf(page)).toBe(100)
  await write(page, limiter('return false // mine'))
  await expect(verdict(page)).toHaveCount(0)
  await button(page, 'Reset to skeleton').click()
  await expect(editor(page)).toContainText('refillRate')
  await page.reload()
  await button(page, 'Undo reset').click()

  await button(page, 'Show reference').click()
  await button(page, 'Check').click()
  await expect(verdict(page)).toContainText('This answer passes')
  await button(page, 'Share').click()
  await page.goto(await readSharedLink(page))
  await expect(page.getByText('This is from Play or a link.')).toBeVisible()
  await write(page, '// theirs')
  await button(page, 'Back to my answer').click()
  await expect(editor(page)).toContainText('// mine')
  await page.reload()
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name: 'Earlier versions' }).click()
  await button(page, /^Restore version 1: Edited but not kept/).click()
  await expect(editor(page)).toContainText('// theirs')
  expect(errors).toEqual([])
})

test('the class stays in view after a check and after a reload', async ({ page }) => {
  await page.goto('./#/deployment-controller?task=code')
  const body = editor(page).locator('.cm-line', { hasText: 'return { stable' })
  await expect(body).toBeInViewport()
  await button(page, 'Check').click()
  await expect.poll(() => clockOf(page)).toBe(33_000)
  await expect(body).toBeInViewport()
  await body.click()
  await page.keyboard.press('End')
  await page.keyboard.insertText(' // mine')
  await page.reload()
  await expect(editor(page).getByText('// mine')).toBeInViewport()
})

test('the Code tab runs the learner’s code, reports an endless loop, and keeps the text', async ({ page }) => {
  await openAt(page, '/rate-limiting/token-bucket?picture=code', 1000)
  await page.getByRole('radio', { name: 'Your code' }).check()
  await write(page, limiter('while (true) {} // mine'))
  await page.keyboard.press('ControlOrMeta+Enter')
  await runUntil(page, button(page, 'Go to line 3'))
  await button(page, 'Go to line 3').click()
  await expect(editor(page)).toBeFocused()
  await page.keyboard.press('Tab')
  await expect(editor(page)).not.toBeFocused()
  await expect(page.locator('.listing')).toHaveCount(0)
  await button(page, 'Check').click()
  await expect(verdict(page)).toContainText('Line 3')
  await expect(editor(page)).toContainText('// mine')
})

test('the editor completes settings and marks a misspelt one, and a backup records the reference', async ({ page }) => {
  await page.goto('./#/rate-limiting?task=code')
  await write(page, 'export class TokenBucket {\n  constructor(private config) {}\n  size = () => this.config')
  await page.keyboard.type('.')
  await expect(page.getByRole('option')).toHaveText(['capacity', 'refillRate'])
  await page.keyboard.type('capasity }')
  await expect(page.locator('.code-problem')).toContainText('Line 3: There is no setting “capasity”.')
  await button(page, 'Show reference').click()
  await button(page, 'Keep as my answer').click()
  await page.goto('./#/about')
  await page.getByLabel('Name on the backup').fill('Ada Lovelace')
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a backup').click()])
  expect(download.suggestedFilename()).toBe('setpoint-backup-ada-lovelace.json')
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({
    name: 'Ada Lovelace',
    progress: { labs: { 'rate-limiting': { tasks: { code: { afterReference: true } } } } },
  })
})

test('on a phone, Run shows the output, and a failure shows its explanation', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 600 })
  await page.goto('./#/rate-limiting?task=code')
  await button(page, 'Run').click()
  await expect(page.getByRole('tabpanel', { name: 'Diagram' })).toBeInViewport({ ratio: 0.9 })
  await write(page, limiter('return 7'))
  await button(page, 'Run').click()
  await runUntil(page, page.locator('.code-problem'))
  await expect(page.locator('.code-problem')).toBeInViewport({ ratio: 0.9 })
})

test('a project opens its failure in the picture, and its class goes on in Play', async ({ page }) => {
  const errors = collectErrors(page)
  await page.goto('./#/deployment-controller?task=code')
  await button(page, 'Check').click()
  await expect(verdict(page)).toContainText('It must have exactly 6 ready stable pods.')
  await expect.poll(() => clockOf(page)).toBe(33_000)
  await expect(page.getByRole('tabpanel', { name: 'Overview' }).locator('[data-object]').first()).toBeVisible()
  await button(page, 'Show reference').click()
  await button(page, 'Check').click()
  await expect(verdict(page)).toContainText('This answer passes')
  await button(page, 'Open in Play').click()
  await button(page, 'Edit code').click()
  await expect(page.getByText('This code is running.')).toBeVisible()
  expect(errors).toEqual([])
})
