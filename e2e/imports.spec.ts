import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { test } from './fixtures.ts'
import { button, collectErrors, findViolations, openAllSettings, openAt, pasteOnHomePage } from './page.ts'

async function openImporter(page: Page, name: string): Promise<void> {
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name }).click()
}

test('a pasted load trace reports its invalid line and is included in the run and its link', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/autoscaling', 1000)
  await openImporter(page, 'Import a recorded load')
  const dialog = page.getByRole('dialog', { name: 'Import a recorded load' })
  const begin = dialog.getByRole('button', { name: /^Start a run/ })
  await expect(begin).toBeDisabled()
  await dialog.getByLabel('Text to import').fill('time,rps\n0,120\n60,many\n120,400\n')
  await expect(dialog.getByText('line 3: the rate is not a number')).toBeVisible()
  await expect(dialog.getByText('2 points over 2 min')).toBeVisible()
  expect(await findViolations(page)).toEqual([])
  await begin.click()
  await expect(dialog).toHaveCount(0)
  await openAllSettings(page)
  await expect(page.getByRole('combobox', { name: 'Load curve' })).toHaveValue('trace')
  await button(page, 'Share').click()
  await expect(page.getByLabel('Link')).toHaveValue(/trace=0:120,120:400/)
  expect(errors).toEqual([])
})

test('a column that could name runs or parts is asked about, and the answer decides the load', async ({ page }) => {
  await openAt(page, '/autoscaling', 1000)
  await openImporter(page, 'Import a recorded load')
  const dialog = page.getByRole('dialog', { name: 'Import a recorded load' })
  await dialog.getByLabel('Text to import').fill('seconds,batch,rps\n0,1,100\n60,1,200\n0,2,110\n60,2,220')
  const question = dialog.getByRole('combobox', { name: 'Does “batch” name parts of one load, or repeated runs?' })
  await expect(question).toHaveValue('batch=*')
  await question.selectOption({ label: 'One run: batch 2' })
  await expect(dialog.getByText('the load is too high')).toHaveCount(0)
  await dialog.getByRole('button', { name: /^Start a run/ }).click()
  await button(page, 'Share').click()
  await expect(page.getByLabel('Link')).toHaveValue(/trace=0:110,60:220/)
})

test('probes are imported from a file, and unsupported fields are reported', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/health-checks', 1000)
  await openImporter(page, 'Import Kubernetes probes')
  const dialog = page.getByRole('dialog')
  const files = {
    'service.yaml': 'kind: Service\nmetadata: { name: web }',
    'pod.yaml': 'kind: Pod\nspec: { containers: [{ name: web, livenessProbe: { periodSeconds: 9 } }] }',
    'notes.txt': 'Ask about the probes.',
  }
  await dialog
    .getByLabel('File to import')
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    )
  const shown = dialog.getByLabel(/^File shown/)
  await expect(shown.locator('option')).toHaveText(['service.yaml', 'pod.yaml'])
  await expect(dialog.getByLabel('Text to import')).toHaveValue(files['pod.yaml'])
  await expect(dialog.locator('.import-preview').getByText('9 s', { exact: true })).toBeVisible()
  await expect(dialog.getByText('not imported: notes.txt')).toBeVisible()
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Add files').click()])
  await chooser.setFiles({ name: 'map.yaml', mimeType: 'text/plain', buffer: Buffer.from('kind: ConfigMap') })
  await expect(shown.locator('option')).toHaveText(['service.yaml', 'pod.yaml', 'map.yaml'])
  await shown.selectOption('pod.yaml')
  await dialog.getByLabel('Text to import').fill(files['pod.yaml'].replace('9', '8'))
  await expect(dialog.locator('.import-preview').getByText('8 s', { exact: true })).toBeVisible()
  await expect(shown.locator('option')).toHaveCount(3)
  const text = 'livenessProbe:\n  httpGet: { path: /live, port: 80 }\n  periodSeconds: 7\n'
  await dialog.getByLabel('File to import').setInputFiles({
    name: 'pod.yaml',
    mimeType: 'application/yaml',
    buffer: Buffer.from(text),
  })
  await expect(dialog.getByText(/httpGet/).last()).toBeVisible()
  await expect(dialog.locator('.import-preview').getByText('7 s', { exact: true })).toBeVisible()
  await dialog.getByRole('button', { name: /^Start a run/ }).click()
  await openAllSettings(page)
  await expect(page.getByLabel('Liveness period in s')).toHaveValue('7')
  expect(errors).toEqual([])
})

test('an HPA pasted into the circuit breaker lab is redirected to autoscaling', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/circuit-breaker', 1000)
  await openImporter(page, 'Import a circuit breaker')
  await page
    .getByLabel('Text to import')
    .fill('apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nspec: { maxReplicas: 17 }')
  await page.getByRole('button', { name: /^Open it in Auto/ }).click()
  const dialog = page.getByRole('dialog', { name: 'Import a HorizontalPodAutoscaler' })
  await expect(dialog.getByText('17 instances')).toBeVisible()
  await dialog.getByRole('button', { name: /^Start a run/ }).click()
  await openAllSettings(page)
  await expect(page.getByRole('combobox', { name: 'Policy' })).toHaveValue('hpa')
  expect(errors).toEqual([])
})

test('a dropped configuration file opens in the lab that imports it', async ({ page }) => {
  await page.goto('./#/about')
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer()
    transfer.items.add(new File(['limit_req_zone $host zone=a:1m rate=7r/s;\nlimit_req zone=a;'], 'nginx.conf'))
    return transfer
  })
  await page.getByRole('heading', { name: 'About Setpoint' }).dispatchEvent('drop', { dataTransfer })
  await expect(page.getByRole('button', { name: /^Open it in API gateway/ })).toBeVisible()
  await expect(
    page.getByRole('dialog', { name: 'Import a rate limit' }).getByText('7/s', { exact: true }),
  ).toBeVisible()
})

test('a stack trace that is pasted before the search has loaded is searched for', async ({ page }) => {
  const held = new Promise<() => Promise<void>>((resolve) => {
    void page.route('**/assets/*.js', async (route) => {
      const response = await route.fetch()
      const load = () => route.fulfill({ response })
      if ((await response.text()).includes('finder-hits')) resolve(load)
      else await load()
    })
  })
  await page.goto('./#/')
  const loadSearch = await held
  await page.locator('.import-line').evaluate((line) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', 'CallNotPermittedException\n  at call (client.js)')
    line.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  })
  await loadSearch()
  await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue(/^CallNotPermittedException at call/)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('the home page searches for pasted words, and leads a snippet to its lab, where it ends the guide', async ({
  page,
}) => {
  await page.goto('./#/')
  const search = page.getByRole('combobox', { name: 'Search' })
  const paste = (text: string) => pasteOnHomePage(page, text)
  await paste('our pods restart\nwhen the database is slow')
  await expect(search).toBeFocused()
  await paste('consecutive5xxErrors: 7\nbaseEjectionTime: 30s')
  await expect(page.getByRole('dialog', { name: 'Import health checks' })).toBeVisible()
  await page.getByRole('button', { name: 'Open it in Circuit breaker' }).click()
  await expect(page.getByText('Outlier detection counts errors for each host')).toBeVisible()
  await page.getByRole('button', { name: 'Open it in Health checks' }).click()
  await page
    .getByRole('dialog', { name: 'Import health checks' })
    .getByRole('button', { name: /^Start a run/ })
    .click()
  await expect(page.locator('.play-hint')).toContainText('The imported settings are running.')
  await expect(page.locator('.notice')).toHaveCount(0)
})

test('a Deployment that is cut short opens in its best lab, beside the other places that read it', async ({ page }) => {
  await page.goto('./#/')
  await pasteOnHomePage(
    page,
    `kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  strategy: { rollingUpdate: { maxUnavailable: 0 } }
  template:
    spec:
      containers:
        - name: web
          readinessProbe:
            periodSeconds: 7
            successThre`,
  )
  await expect(page.getByRole('heading', { name: 'Settings for the lab “Deployment controller”' })).toBeVisible()
  await expect(page.getByRole('dialog').getByText(/is cut short: “successThre”/)).toBeVisible()
  await page.getByRole('button', { name: 'Open it in Health checks' }).click()
  await expect(page.getByRole('dialog').getByText('7 s', { exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Open it in the system builder' }).click()
  await expect(page).toHaveURL(/#\/system/)
  await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(/^kind: Deployment/)
})

test('a rollout that has lost its line breaks is reported, and searched for', async ({ page }) => {
  await page.goto('./#/')
  await pasteOnHomePage(page, 'strategy: rollingUpdate: maxSurge: 1')
  await expect(page.locator('.notice')).toContainText('a nested key cannot be on the same line')
  await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue('strategy: rollingUpdate: maxSurge: 1')
})

test('the settings list a weight only for each backend of the file', async ({ page }) => {
  await openAt(page, '/api-gateway', 1000)
  await openImporter(page, 'Import a gateway')
  await page.getByLabel('Text to import').fill('upstream api {\n  server a:80 weight=2;\n  server b:80;\n}')
  await expect(page.locator('.import-preview dt').filter({ hasText: /weight/i })).toHaveCount(2)
})

test('a recorded load that is pasted on the home page joins the run of its lab', async ({ page }) => {
  await page.goto('./#/')
  await pasteOnHomePage(page, 'time,rps\n0,120\n120,400\n')
  await expect(page.locator('.fault-button').first()).toBeAttached()
  await expect(page.getByTestId('clock')).toHaveAttribute('data-event', /\d/)
  await button(page, /^Start a run/).click()
  await button(page, 'Share').click()
  await expect(page.getByLabel('Link')).toHaveValue(/trace=0:120,120:400/)
})

test('one of several breakers can be selected, and its warnings are shown', async ({ page }) => {
  await openAt(page, '/circuit-breaker', 1000)
  await openImporter(page, 'Import a circuit breaker')
  const breakers = '{ cart: { slidingWindowSize: 20 }, pay: { slidingWindowType: TIME_BASED, slidingWindowSize: 2 } }'
  await page.getByLabel('Text to import').fill(`resilience4j.circuitbreaker.instances: ${breakers}`)
  await page.getByLabel('Which of the 2?').selectOption('pay')
  await expect(page.getByRole('dialog').getByText('The breaker opens late or never.')).toBeVisible()
})

test('Export gives back a pasted file as a diff, also after a reload, and no link or local storage has its text', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await page.goto('./#/')
  await pasteOnHomePage(page, readFileSync('tests/scenario/config/files/application.yml', 'utf8'))
  await page.getByRole('button', { name: /^Start a run/ }).click()
  await expect(page.locator('.breaking-points')).toBeVisible()
  await expect(button(page, 'Export changes')).toHaveCount(0)
  const address = page.url()
  const wait = page.getByRole('slider', { name: 'Recovery timeout' }).first()
  await wait.press('ArrowLeft')
  await expect(page).not.toHaveURL(address)
  const dialog = page.getByRole('dialog', { name: 'Export' })
  async function expectDiff(): Promise<void> {
    await button(page, 'Export changes').click()
    await expect(dialog.locator('del')).toHaveText([/wait-duration-in-open-state: PT1M # the provider's advice/])
    await expect(dialog.locator('ins')).toHaveText([/wait-duration-in-open-state: PT\d+S # the provider's advice/])
  }
  await expectDiff()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await dialog.getByLabel('Path in your repository').fill('config/application.yml')
  await button(page, 'Copy diff').click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^--- a\/config\/application.yml\r?\n\+\+\+ b\/config\/application.yml/)
  expect(await findViolations(page)).toEqual([])
  await page.reload()
  await expectDiff()
  expect(page.url() + (await page.evaluate(() => JSON.stringify(localStorage)))).not.toMatch(/hunter2|payments/)
  await dialog.getByRole('button', { name: 'resilience4j' }).click()
  await expect(dialog.getByText(/“Recovery timeout” from 1 min to/)).toBeVisible()
  await expect(dialog.getByRole('region', { name: 'Configuration for resilience4j' })).toContainText('payments:')
  expect(errors).toEqual([])
})

test('a change that the real program would reject is named beside the settings', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/deployment-controller', 1000)
  await openImporter(page, 'Import a rollout')
  await page.getByLabel('Text to import').fill(readFileSync('tests/scenario/config/files/rolling-update.yaml', 'utf8'))
  await page.getByRole('button', { name: /^Start a run/ }).click()
  const surge = page.locator('[data-param=surge]').getByRole('slider').first()
  const note = page.getByRole('region', { name: 'Settings' }).getByText(/maxUnavailable must not be 0 if maxSurge is 0/)
  await surge.press('Home')
  await expect(note).toBeVisible()
  await surge.press('End')
  // Leaving the slider ends its drag, which applies the last value.
  await surge.press('Tab')
  await expect(note).toHaveCount(0)
  expect(errors).toEqual([])
})

test('Export has the file of the open run after Back and a reload, and none for a link', async ({ page }) => {
  const file = (name: string, wait: number): string =>
    `resilience4j.circuitbreaker.instances.${name}:\n  slidingWindowSize: 20\n  waitDurationInOpenState: ${wait}s\n`
  const dialog = page.getByRole('dialog', { name: 'Export' })
  const wait = page.locator('[data-param="openWait"]').first().getByRole('textbox')
  async function start(text: string): Promise<void> {
    await pasteOnHomePage(page, text)
    await page.getByRole('button', { name: /^Start a run/ }).click()
    await expect(page).toHaveURL(/imported=true/)
    await button(page, 'Pause').click()
  }
  async function expectPayments(): Promise<void> {
    await button(page, 'Export changes').click()
    await expect(dialog.locator('del')).toHaveText([/waitDurationInOpenState: 10s/])
    await expect(dialog.locator('ins')).toHaveText([/waitDurationInOpenState: 7s/])
    await expect(dialog).toContainText('instances.payments')
  }
  await page.goto('./#/')
  await start(file('payments', 10))
  const link = page.url()
  expect(link).not.toContain('importId')
  await page.evaluate(() => location.assign('#/'))
  await start(file('orders', 45))
  await page.goBack()
  await page.goBack()
  await expect(wait).toHaveValue(/^10/)
  await expect(button(page, 'Export changes')).toHaveCount(0)
  await wait.fill('7 s')
  await wait.press('Enter')
  await expectPayments()
  await page.reload()
  await expectPayments()
  await page.keyboard.press('Escape')
  await page.evaluate((hash) => location.assign(hash), `${new URL(link).hash.replace('&end', '')}&breakingPoints=true`)
  await expect(wait).toHaveValue(/^10/)
  await wait.fill('7 s')
  await wait.press('Enter')
  await button(page, 'Export changes').click()
  await expect(dialog.getByRole('button', { name: 'resilience4j' })).toBeVisible()
  await expect(dialog.getByRole('button', { name: 'Your file' })).toHaveCount(0)
})
