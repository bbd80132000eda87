import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { button, clockOf, collectErrors, findViolations, openAllSettings, openAt, unfoldPlayback } from './page.ts'

test('a burst is configured before it is sent, and an outage is scheduled with a duration', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker/outage?acts=', 2000)
  const dialog = page.getByRole('dialog')
  await openAllSettings(page)
  await page.locator('.act-group', { hasText: 'Burst of calls' }).getByLabel('Configure action').click()
  await expect(dialog.getByLabel('Calls', { exact: true })).toBeFocused()
  // The first value is out of range and must be rejected.
  for (const calls of ['5000000', '200']) {
    await dialog.getByLabel('Calls', { exact: true }).fill(calls)
    await page.keyboard.press('Enter')
  }
  await expect(page).toHaveURL(/acts=2000:burst\(calls=200\)&/)
  await unfoldPlayback(page)
  await button(page, 'Schedule a fault').click()
  await dialog.getByLabel('When').fill('4')
  await dialog.getByLabel('Duration').fill('2 MB')
  await page.keyboard.press('Enter')
  await expect(dialog.getByLabel('Duration')).toHaveJSProperty(
    'validationMessage',
    'The unit “MB” is not valid for this setting. Use ms, s, min, h or d.',
  )
  await dialog.getByLabel('Duration').fill('1100 milliseconds')
  await expect(dialog.locator('.act-row', { hasText: 'Duration' }).locator('.unit')).toBeHidden()
  expect(await findViolations(page, 'dialog')).toEqual([])
  await dialog.getByRole('button', { name: 'Schedule' }).click()
  await expect(page).toHaveURL(/burst\(calls=200\);4000:kill;5100:backend=up&/)
  expect(await clockOf(page)).toBe(2000)
  expect(errors).toEqual([])
})

test('actions are added to the timeline, moved and removed by mouse and keyboard', async ({ page }) => {
  await openAt(page, '/circuit-breaker/outage', 10_000)
  const timeline = page.getByRole('slider', { name: 'Position in the run' })
  const marker = (time: string) => page.getByRole('button', { name: `Action at ${time}` })
  const fault = page.locator('.fault-button').first()
  await expect(fault).toHaveText('Restore backend')
  await openAllSettings(page)
  await page.getByRole('button', { name: 'Burst of calls' }).dragTo(timeline)
  await expect(page).toHaveURL(/plus=30000:burst&/)
  await marker('00:30').press('Delete')
  await expect(page).not.toHaveURL(/burst/)
  await expect(timeline).toBeFocused()
  await marker('00:07').dragTo(timeline, { sourcePosition: { x: 6, y: 10 } })
  await expect(page).toHaveURL(/acts=30000:kill;37000:backend=up&/)
  await expect(fault).toHaveText('Take backend down')
  await marker('00:30').press('Enter')
  await page.getByRole('dialog').getByLabel('When').fill('8')
  await page.keyboard.press('Enter')
  await expect(fault).toHaveText('Restore backend')
  await page.getByRole('button', { name: 'Undo changing an action' }).click()
  await expect(marker('00:30')).toBeVisible()
})

test('nodes are selected by the letters shown in the view', async ({ page }) => {
  await openAt(page, '/split-brain/document?acts=', 1000)
  const dialog = page.getByRole('dialog')
  await unfoldPlayback(page)
  const plan = button(page, 'Schedule a fault')
  await plan.click()
  await expect(dialog.getByRole('checkbox')).toHaveCount(5)
  for (const name of ['B', 'D']) await dialog.getByRole('checkbox', { name }).check()
  expect(await findViolations(page, 'dialog')).toEqual([])
  await dialog.getByRole('button', { name: 'Apply now' }).click()
  await plan.click()
  await expect(dialog.getByRole('listitem')).toContainText('partition (isolated nodes: B D)')
  await dialog.getByLabel('Action', { exact: true }).selectOption('crash')
  await dialog.getByLabel('Node', { exact: true }).selectOption({ label: 'C' })
  await dialog.getByLabel('Duration').fill('2')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/1000:crash\(node=2\);3000:restart\(node=2\)&/)
})
