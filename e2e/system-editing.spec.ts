import { expect, type Locator, type Page, test } from '@playwright/test'
import { button, collectErrors, expectAccessible, openAt, openTool } from './page.ts'

const graph = (page: Page): Locator => page.getByRole('group', { name: 'System graph' })
const part = (page: Page, name: string): Locator => graph(page).getByRole('button', { name, exact: true })
const service = (page: Page, name: string): Locator => part(page, `Service ${name}`)
const report = (page: Page): Locator => page.locator('.edit-report').getByRole('status')

/** Waits until the graph is laid out for its current size, so that no node moves during a gesture. */
async function settle(page: Page, node: Locator): Promise<void> {
  await node.hover()
  await expect(graph(page)).toHaveAttribute('aria-busy', 'false')
}

async function drag(page: Page, from: Locator, to: Locator): Promise<void> {
  await settle(page, to)
  await from.hover()
  await page.mouse.down()
  const { x, y, width, height } = (await to.boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 2 })
  await page.mouse.up()
}

async function typeName(page: Page, name: string): Promise<void> {
  await expect(graph(page).getByLabel('Name', { exact: true })).toBeFocused()
  await page.keyboard.type(`${name}\n`)
}

test('a user builds four services by dragging and by keyboard, breaks them, applies a fix and shares it', async ({
  page,
  context,
}) => {
  const errors = collectErrors(page)
  await openAt(page, '/system/new', 2000)
  await drag(page, button(page, 'Add service'), service(page, 'web'))
  // Without the selection's diagram, the graph keeps one height.
  await page.locator('.system-mechanisms').getByRole('button', { name: 'Requests' }).click()
  await settle(page, service(page, 'api'))
  await service(page, 'api').dblclick()
  await typeName(page, 'orders')
  await expect(service(page, 'orders')).toBeFocused()
  await drag(page, button(page, 'Add service'), service(page, 'web'))
  await expect(part(page, 'Call from web to api')).toBeAttached()
  await drag(page, button(page, 'Add database'), service(page, 'orders'))
  await expect(service(page, 'database')).toBeVisible()
  await drag(page, service(page, 'database'), service(page, 'api'))
  await expect(report(page)).toContainText('database is a database, which makes no calls.')
  await drag(page, service(page, 'api'), service(page, 'database'))
  await expect(report(page)).toHaveText('api now calls database. Replayed the first 2 s with this change.')
  await expect(page.locator('.caption-text')).toContainText('All requests succeeded')

  await part(page, 'Call from api to database').press('Delete')
  await expect(part(page, 'Call from api to database')).not.toBeAttached()
  await expect(service(page, 'api')).toBeFocused()
  await page.keyboard.press('F2')
  await typeName(page, 'catalog')
  await expect(service(page, 'catalog')).toBeFocused()
  await page.keyboard.press('c')
  await page.getByRole('dialog').getByRole('button', { name: 'Connect' }).press('Enter')
  await expect(report(page)).toContainText('catalog now calls database.')
  await service(page, 'orders').press('Delete')
  await expect(service(page, 'orders')).toBeHidden()
  await page.keyboard.press('Control+z')
  await expect(report(page)).toHaveText('Undid removing orders.')
  await expect(graph(page).getByRole('button', { name: /^Service/ })).toHaveCount(4)

  await service(page, 'database').click()
  await button(page, /^Slow/).first().click()
  await button(page, 'Play').click()
  await expect(service(page, 'database')).toContainText('Cause', { timeout: 60_000 })
  await button(page, 'Suggest fixes').click()
  const suggestions = page.getByRole('region', { name: 'Suggested fixes' })
  await expect(suggestions.getByRole('status')).toContainText('Without a change', { timeout: 120_000 })
  const best = suggestions.getByRole('article').first()
  await expect(best).toContainText('Resolves the incident')
  await best.getByText('YAML diff').click()
  const added = (await best.locator('ins').first().textContent())!.trim()
  await expectAccessible(page)
  await best.getByRole('button', { name: 'Apply' }).click()
  await expect(report(page)).toContainText('Applied')
  await expect(suggestions.getByRole('article')).toHaveCount(0)

  await openTool(page, 'Share')
  const link = await page.getByRole('dialog').getByLabel('Link', { exact: true }).inputValue()
  const recipient = await context.newPage()
  await recipient.goto(link)
  await expect(graph(recipient).getByRole('button', { name: /^Service/ })).toHaveCount(4)
  await recipient.getByRole('tab', { name: 'YAML' }).click()
  await expect(recipient.locator('.cm-content')).toContainText(added)
  expect(errors).toEqual([])
})
