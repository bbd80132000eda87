import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { button, collectErrors, expectAccessible, openAt, screens, suiteFor } from './page.ts'

const services = (page: Page): Locator =>
  page.getByRole('group', { name: 'System graph' }).getByRole('button', { name: /^Service/ })

async function openImport(page: Page): Promise<void> {
  await button(page, 'Import').click()
  await page.getByRole('menuitem', { name: 'Traces, manifests or diagrams' }).click()
}

const file = (name: string, text: string) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) })

test('a pasted flowchart, manifests and a breaker configuration make one system', async ({ page }) => {
  const errors = collectErrors(page)
  const dialog = page.getByRole('dialog')
  const editor = page.getByRole('textbox', { name: 'System as YAML' })
  await openAt(page, '/system/scratch', 1000)
  await page.getByRole('tab', { name: 'YAML' }).click()
  await editor.evaluate((element) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', 'graph LR\nuser --> shop --> stock["<img> #lt;b#gt;Stock"]\nstock --> shop')
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })
  await expect(dialog).toContainText('Line 3: <b>Stock → shop was left out')
  await button(page, 'Replace system').click()
  await expect(services(page)).toHaveCount(2)
  await expect(editor).toContainText('label: <b>Stock')

  await openImport(page)
  const chooser = page.waitForEvent('filechooser')
  await button(page, 'Choose files').click()
  await (await chooser).setFiles([
    file('a.yaml', 'kind: Deployment\nmetadata: { name: shop }\nspec: { template: { spec: { containers: [{}] } } }'),
    file('b.yaml', 'kind: HorizontalPodAutoscaler\nspec: { scaleTargetRef: { name: shop }, maxReplicas: 7 }'),
  ])
  await dialog.getByLabel('Merge into the current system').check()
  await button(page, 'Merge').click()
  await expect(editor).toContainText('autoscaler: { min: 1, max: 7')

  await page.getByLabel('Selection', { exact: true }).selectOption('shop.calls.stock')
  await openImport(page)
  await dialog.getByLabel('Text to import').fill('resilience4j.circuitbreaker.instances.a.failureRateThreshold=35')
  await button(page, 'Apply settings').click()
  await expect(page.getByRole('textbox', { name: /^Failure rate threshold/ })).toHaveValue(/^35/)
  expect(errors).toEqual([])
})

test('the preview is editable, and results name guesses until they are confirmed', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  await openAt(page, '/system/scratch', 1000)
  await openImport(page)
  await dialog.getByLabel('Text to import').fill('graph LR\nuser --> web --> ads\nweb --> stock\ndb')
  await button(page, 'Use example flowchart').click()
  await button(page, 'Restore my text').click()
  await page.reload()
  await openImport(page)
  await dialog.getByLabel('Include ads').uncheck()
  await button(page, 'Add calls from stock').click()
  await dialog.getByRole('group', { name: 'Services that stock calls' }).getByLabel('db').check()
  await expect(dialog).toContainText('3 services, 2 calls and 1 traffic source')
  await button(page, 'Replace system').click()

  await expect(page.getByText('These results rest on 13 guessed values')).toBeVisible()
  await button(page, 'Review guesses').click()
  await dialog.getByLabel('web: Workers').fill('8')
  for (const owner of ['Traffic to web', 'web', 'stock', 'db']) await dialog.getByLabel(`Confirm ${owner}`).check()
  await button(page, 'Apply values').click()
  await expect(button(page, 'Review guesses')).toBeHidden()
})

test('the example traces load on demand and become a system', async ({ page }) => {
  await openAt(page, '/system/scratch', 1000)
  await openImport(page)
  await button(page, 'Use example traces').click()
  await expect(page.getByRole('dialog')).toContainText('6 services, 6 calls, 1 queue and 2 traffic sources')
  await expect(page.getByRole('dialog')).toContainText('matches its traces for 2 of 2 entry operations')
  await button(page, 'Replace system').click()
  await expect(page.getByRole('table', { name: 'Observed and simulated figures' })).toContainText('POST /checkout')
})

for (const [screen, viewport] of screens) {
  test(
    `a dropped flowchart opens an accessible preview on the ${screen} screen`,
    suiteFor(screen),
    async ({ page }) => {
      await page.setViewportSize(viewport)
      await openAt(page, '/system/scratch', 1000)
      await page.evaluate(() => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File(['graph LR\nuser --> web <--> db'], 'design.mmd'))
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
      })
      await expect(page.getByRole('dialog')).toContainText('2 services, 1 call and 1 traffic source')
      await expectAccessible(page)
    },
  )
}

test('a dropped folder is imported with its .env', async ({ browserName, page }, info) => {
  // biome-ignore lint/suspicious/noSkippedTests: the drop needs the DevTools protocol
  test.skip(browserName !== 'chromium', 'Only Chromium lets a test drop a folder.')
  const folder = info.outputPath('shop')
  mkdirSync(folder, { recursive: true })
  writeFileSync(
    `${folder}/compose.yaml`,
    'services:\n  web: { build: ., environment: [DB_HOST] }\n  db: { image: mysql }',
  )
  writeFileSync(`${folder}/.env`, 'DB_HOST=db')
  writeFileSync(`${folder}/package.json`, '{}')
  await openAt(page, '/system/scratch', 1000)
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [folder], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 200, y: 20, data })
  await expect(page.getByRole('dialog')).toContainText('2 services, 1 call')
})
