import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { specScenario } from '../src/scenario/scenario.ts'
import { encodeLink } from '../src/scenario/sharing/codec.ts'
import { derive } from '../tests/system/shop.ts'
import { test } from './fixtures.ts'
import { button, collectErrors, findViolations, openAt } from './page.ts'

const compose = 'services:\n  web: { build: ., ports: ["80:80"], depends_on: [db] }\n  db: { image: postgres }'

test('an import ends in a downloaded review, whose answers give risks and whose links replay them', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await openAt(page, '/system/scratch', 1000)
  await button(page, 'Import').click()
  await page.getByLabel('Text to import').fill(compose)
  await button(page, 'Create system').click()
  await button(page, 'Fill in guesses').waitFor()
  await button(page, 'Review').click()
  await expect(page.getByRole('progressbar', { name: 'Review' })).toBeVisible()
  await expect(page.getByLabel('web: Workers')).toHaveAttribute('placeholder', 'Guess: 64')
  await page.getByRole('listitem').filter({ hasText: 'web has one replica' }).waitFor()
  await expect(page.getByRole('heading', { level: 5 })).toHaveCount(0)
  expect(await findViolations(page, '.dialog')).toEqual([])

  await page.getByLabel('web → db: Timeout').fill('0')
  await button(page, 'Apply answers and review again').first().click()
  await page.getByRole('heading', { name: /^1\. web → db has no timeout/ }).waitFor()

  await button(page, 'Download Markdown').waitFor()
  const download = page.waitForEvent('download')
  await button(page, 'Download Markdown').click()
  const markdown = readFileSync(await (await download).path(), 'utf8')
  expect(markdown).toContain('```mermaid')
  expect(markdown).toMatch(/## Risks.*web\.calls\.db\.timeout: 1s.*## Checklist.*## Questions/s)

  await page.keyboard.press('Escape')
  await page.goto(/^\[run-1\]: (.*)$/m.exec(markdown)![1]!)
  await expect(page.locator('.graph-causes')).toContainText('link cut')
  expect(errors).toEqual([])
})

test('a crowded graph can fill the screen, and fold the arrows to its hub', async ({ page }) => {
  const names = Array.from({ length: 12 }, (_, index) => `s${index}`)
  const callers = names.map((name) => `${name}: { calls: [flags] }`)
  const lab = derive(`traffic: { to: web, rate: 1 }\nservices: { web: { calls: [${names}] }, ${callers}, flags: {} }`)
  await openAt(page, encodeLink({ scenario: specScenario(lab), breakpoints: [] }, lab), 1000)
  const graph = page.getByRole('group', { name: 'System graph' })
  const nodeWidth = async () => (await graph.locator('[data-node="flags"]').boundingBox())!.width
  const before = await nodeWidth()
  await button(page, 'Toggle full-screen graph').click()
  await expect.poll(nodeWidth).toBeGreaterThan(1.3 * before)
  await button(page, 'Fold arrows to hubs').click()
  await expect(graph.locator('[data-folded]')).toHaveCount(names.length)
  await graph.locator('[data-node="s0"]').hover()
  await expect(graph.locator('[data-folded]')).toHaveCount(names.length - 1)
})
