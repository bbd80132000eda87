import { expect } from '@playwright/test'
import { lesson } from '../src/system/course/steps.ts'
import { test } from './fixtures.ts'
import { card, skipToResult } from './lesson-page.ts'
import { LAPTOP } from './windows.ts'

test('the capstone judges a database that the learner adds on the graph, and keeps the progress', async ({ page }) => {
  await page.goto('./#/system?lesson=2')
  const verdict = card(page).locator('.turn-verdict')
  await skipToResult(page, lesson.steps[1]!)
  await expect(verdict).toContainText('no service named “database”')
  await page.getByRole('button', { name: 'Add', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Database' }).click()
  await verdict.filter({ hasNotText: 'no service' }).waitFor()
  await expect(verdict).toContainText('orders sends it no queries')
  await page.getByRole('button', { name: 'Connect', exact: true }).click()
  await page.getByLabel('From', { exact: true }).selectOption('orders')
  await page.getByRole('dialog').getByRole('button', { name: 'Connect' }).click()
  await verdict.filter({ hasNotText: 'no queries' }).waitFor()
  await expect(verdict).toContainText('Goal met')
  await page.getByRole('link', { name: 'Course', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Capstone' }).getByRole('link', { name: /^Lesson/ })).toHaveAttribute(
    'href',
    '#/system?lesson=2',
  )
})

test('the last step leads to the workbench, whose table lists the cause first and selects it', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await page.goto('./#/system?lesson=7')
  await skipToResult(page, lesson.steps[6]!)
  await card(page).getByRole('button', { name: 'Open in the builder' }).click()
  await expect(page.getByRole('button', { name: 'Suggest fixes', exact: true })).toBeInViewport()
  const first = page.getByRole('table', { name: 'Services, bottleneck first' }).getByRole('button').first()
  await expect(first).toHaveText('database (cause)')
  await first.click()
  await expect(page.getByLabel('Selection', { exact: true })).toHaveValue('database')
})
