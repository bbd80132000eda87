import { expect, type Locator, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { button, collectErrors, expectAccessible, openAt, openTool, startFromScratch, waitForLab } from './page.ts'

const rate = (page: Page): Locator => page.getByRole('textbox', { name: /^Request rate/ })
const status = (page: Page): Locator => page.locator('.save-status')
const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'System as YAML' })

async function setRate(page: Page, value: string): Promise<void> {
  await rate(page).fill(value)
  await rate(page).press('Enter')
}

test('a system survives examples, Reload and Back, and can be renamed, duplicated and deleted', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/system/scratch', 100)
  await setRate(page, '37')
  await openTool(page, 'Course')
  await page.getByRole('link', { name: 'Open the system builder' }).click()
  await button(page, 'Continue “My system”').click()
  await expect(rate(page)).toHaveValue(/^37/)
  await startFromScratch(page)
  await expect(rate(page)).toHaveValue(/^100/)
  await page.goBack()
  await expect(status(page)).toContainText('Saved as “My system”')
  await page.getByRole('tab', { name: 'YAML' }).click()
  await setRate(page, '38')
  await expect(editor(page)).toContainText('rate: 38')
  await editor(page).press('ControlOrMeta+End')
  await page.keyboard.type('oops')
  // The address follows the edit after a delay, which can end during the reload.
  await page.evaluate(() =>
    addEventListener('beforeunload', () => setTimeout(() => history.replaceState(history.state, '', '#/system'))),
  )
  await page.reload()
  await expect(editor(page)).toContainText(/rate: 38.*oops/)

  await button(page, 'Scenario: My system').click()
  await page.getByRole('menuitem', { name: /^My systems/ }).click()
  await button(page, 'Rename My system').click()
  await page.getByLabel('Name', { exact: true }).fill('Checkout')
  await page.keyboard.press('Enter')
  await button(page, 'Duplicate Checkout').click()
  await button(page, 'Delete Checkout').click()
  const names = page.locator('.my-systems b')
  await expect(names).toHaveText(['Checkout (copy)'])
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(names).toHaveText(['Checkout (copy)', 'Checkout'])
  expect(errors).toEqual([])
})

test('two tabs that edit one system keep both versions', async ({ page, context }) => {
  await openAt(page, '/system/scratch', 100)
  await setRate(page, '37')
  const other = await context.newPage()
  await openAt(other, '/system/scratch', 100)
  await button(other, 'Continue “My system”').click()
  await expect(rate(other)).toHaveValue(/^37/)
  await setRate(other, '50')
  await expect(status(page)).toContainText('“My system” has a newer version')
  await setRate(page, '5')
  await expect(status(page)).toContainText('Saved as “My system 2”')
  // An edit is saved at once, but the run that a reload restores has it only after the worker's response.
  await expect(other).toHaveURL(/=50\b/)
  await other.reload()
  await waitForLab(other)
  await expect(status(other)).toContainText('Saved as “My system”')
  await expect(rate(other)).toHaveValue(/^50/)
})
