import AxeBuilder from '@axe-core/playwright'
import { expect, test } from '@playwright/test'
import { clockOf, complaints, openAt } from './page.ts'

test('a burst is sized before it is sent, and an outage is planned with its duration', async ({ page }) => {
  const found = complaints(page)
  await openAt(page, '/circuit-breaker/outage?acts=', 2000)
  const dialog = page.getByRole('dialog')
  await page.locator('.act-place', { hasText: 'Burst of calls' }).getByLabel('Edit its numbers').click()
  await expect(dialog.getByLabel('Calls', { exact: true })).toBeFocused()
  // The first is out of range, and is not sent.
  for (const calls of ['5000', '200']) {
    await dialog.getByLabel('Calls', { exact: true }).fill(calls)
    await page.keyboard.press('Enter')
  }
  await expect(page).toHaveURL(/acts=2000:burst\(calls=200\)&/)
  await page.getByRole('button', { name: 'Plan', exact: true }).click()
  await dialog.getByLabel('When').fill('4')
  await dialog.getByLabel('Duration').fill('1.1')
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  await dialog.getByRole('button', { name: 'Plan it' }).click()
  await expect(page).toHaveURL(/burst\(calls=200\);4000:kill;5100:backend=up&/)
  expect(await clockOf(page)).toBe(2000)
  expect(found).toEqual([])
})

test('the run line takes an act, moves it and removes it, by mouse and by keyboard', async ({ page }) => {
  await openAt(page, '/circuit-breaker/outage', 10_000)
  const line = page.getByRole('slider', { name: 'Position in the run' })
  const flag = (time: string) => page.getByRole('button', { name: `Flag at ${time}` })
  const fault = page.locator('.fault-button')
  await expect(fault).toHaveText('Restore backend')
  await page.getByRole('button', { name: 'Burst of calls' }).dragTo(line)
  await expect(page).toHaveURL(/plus=30000:burst&/)
  await flag('00:30').press('Delete')
  await expect(page).not.toHaveURL(/burst/)
  await expect(line).toBeFocused()
  await flag('00:07').dragTo(line, { sourcePosition: { x: 6, y: 10 } })
  await expect(page).toHaveURL(/acts=30000:kill;37000:backend=up&/)
  await expect(fault).toHaveText('Take backend down')
  await flag('00:30').press('Enter')
  await page.getByRole('dialog').getByLabel('When').fill('8')
  await page.keyboard.press('Enter')
  await expect(fault).toHaveText('Restore backend')
  await page.getByRole('button', { name: 'Undo changing an act' }).click()
  await expect(flag('00:30')).toBeVisible()
})
