import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { findBreakingPoints, importConfig } from '../src/api/index.ts'
import { test } from './fixtures.ts'
import {
  button,
  collectErrors,
  findViolations,
  openAllSettings,
  openAt,
  openTab,
  otherRun,
  pasteOnHomePage,
  waitForLab,
} from './page.ts'

const PROBE = 'livenessProbe:\n  periodSeconds: 10\n  failureThreshold: 3\n'
const NGINX = 'limit_req_zone $host zone=api:1m rate=90r/s;\nlimit_req zone=api burst=200 nodelay;'

const finished = (page: Page) => page.locator('.breaking-points[aria-busy="false"]')
const result = (page: Page, question: string) => finished(page).getByRole('listitem').filter({ hasText: question })

async function importText(
  page: Page,
  lab: string,
  text: string,
  name = /^Import (Kubernetes probes|a rate limit)$/,
): Promise<void> {
  await openAt(page, `/${lab}/play`, 1000)
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name }).click()
  await page.getByLabel('Text to import').fill(text)
  await button(page, /^Start a run with the/).click()
}

for (const [lab, text] of Object.entries({ 'health-checks': PROBE, 'rate-limiting': NGINX }))
  test(`an import in ${lab} opens on the breaking points that the API finds`, async ({ page }) => {
    const imported = await importConfig({ lab }, text)
    const { breakingPoints } = await findBreakingPoints({ lab }, { imported })
    await importText(page, lab, text)
    // The API searches one lab, while the page also lists the other labs that read the text.
    const own = finished(page).getByRole('listitem').filter({ hasNotText: 'In the lab “' })
    await expect(own.getByRole('heading')).toHaveText(breakingPoints.map(({ question }) => question))
    for (const point of breakingPoints) {
      for (const folded of await result(page, point.question).getByRole('button', { expanded: false }).all())
        await folded.click()
      if (point.citation) await expect(result(page, point.question)).toContainText(point.citation.text)
      const sentences = await result(page, point.question).getByRole('paragraph').allInnerTexts()
      const expected = [point.text.replace(/ Answer with .*/, ''), point.citation?.text ?? []].flat()
      expect(sentences.map((sentence) => sentence.trim()).join(' ')).toBe(expected.join(' '))
    }
    await expect(page.locator('.play-hint')).toContainText('Assumed: ')
  })

test('an import lists its values by source, and takes nothing from the run on screen', async ({ page }) => {
  await openAt(page, '/circuit-breaker/play', 1000)
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name: /^Import a circuit breaker/ }).click()
  await page.getByLabel('Text to import').fill('resilience4j.circuitbreaker.instances.a.slidingWindowSize: 10')
  const group = (name: string) => page.locator('.import-preview section').filter({ hasText: name })
  await expect(group('From the file')).toContainText('Window size10')
  await expect(group('The program’s defaults')).toContainText('Call timeoutNone')
  await expect(group('Assumed')).toContainText('Arrival rate5/s')
  await button(page, /^Start a run with the/).click()
  await expect(result(page, 'How slow may calls be?')).toContainText(/under 1.min holds/)
})

test('Show it break compares the breaking run with one that holds, and Undo returns after a reload', async ({
  page,
}) => {
  const errors = collectErrors(page)
  await importText(page, 'health-checks', PROBE)
  const start = result(page, 'How slow may a start be?')
  await expect(start).toContainText('A start of under 20 s holds. Over 30 s,')
  expect(await findViolations(page)).toEqual([])
  await start.getByRole('button', { name: 'Show it break' }).click()
  await expect(otherRun(page)).toContainText('15 s')
  await expect(page).toHaveURL(/startTime=40000.*versus=startTime=15000/)
  await button(page, 'Back to the breaking points').click()
  await expect(otherRun(page)).toHaveCount(0)
  await start.getByRole('button', { name: 'Show it break' }).click()
  await expect(page).toHaveURL(/startTime=40000/)
  await page.reload()
  await button(page, /^Undo/).click()
  await expect(page.locator('.play-hint')).toContainText('The imported settings are running.')
  await expect(page).not.toHaveURL(/startTime=40000/)
  expect(errors).toEqual([])
})

test('a test run says what broke, also after a reload, until it is compared with another run', async ({ page }) => {
  await openAt(page, '/circuit-breaker/play', 1000)
  await openTab(page, 'Breaking points')
  await result(page, 'How much traffic').getByRole('button', { name: 'Show it break' }).click()
  const verdict = page.getByRole('region', { name: 'Verdict' })
  const failure = 'In this run, the breaker stays closed while calls hang for 5 min.'
  await expect(verdict).toContainText(failure)
  await expect(page).toHaveURL(/shows=lowTraffic/)
  await page.reload()
  await expect(verdict).toContainText(failure)
  await page.getByRole('switch', { name: 'Without the breaker' }).click()
  await expect(verdict).not.toContainText('In this run')
})

test('the breaking points follow a setting, beside their earlier values', async ({ page }) => {
  await openAt(page, '/health-checks/play?readyReads=none&livePeriod=10000&liveFall=3', 1000)
  await openTab(page, 'Breaking points')
  const start = result(page, 'How slow may a start be?')
  await expect(start).toContainText('under 20 s holds')
  await page.getByRole('slider', { name: 'Liveness failure threshold' }).press('ArrowRight')
  await expect(start).toContainText('under 30 s holds')
  await expect(start).toContainText('Before the change: Holds under 20 s. Breaks over 30 s.')
})

test('a link carries the breaking points and what was assumed, until the real value is entered', async ({ page }) => {
  await importText(page, 'health-checks', PROBE)
  await expect(page).toHaveURL(/breakingPoints=true.*assumed=/)
  const recipient = await page.context().newPage()
  await recipient.goto(page.url())
  await expect(result(recipient, 'How slow may a start be?')).toBeVisible()
  const note = recipient.locator('.play-hint')
  await expect(note).toContainText('request rate')
  await note.getByRole('button', { name: 'Enter yours' }).click()
  await expect(recipient.locator('[data-param="arrivalRate"] :focus')).toHaveCount(1)
  await recipient.getByRole('slider', { name: 'Request rate' }).press('ArrowRight')
  await expect(note).not.toContainText('request rate')
})

test('the assumed fleet follows the load that the user enters', async ({ page }) => {
  const hpa =
    'kind: HorizontalPodAutoscaler\nspec: { minReplicas: 3, maxReplicas: 12, targetCPUUtilizationPercentage: 60 }'
  await openAt(page, '/autoscaling/play', 1000)
  await button(page, 'Tools').click()
  await page.getByRole('menuitem', { name: /^Import .*(HPA|HorizontalPodAutoscaler)/ }).click()
  await page.getByLabel('Text to import').fill(hpa)
  await button(page, /^Start a run with the/).click()
  await expect(page.locator('.breaking-point').first()).toBeVisible()
  const note = page.locator('.play-hint')
  await note.getByRole('button', { name: 'Enter yours' }).click()
  await expect(page.locator('[data-param="rate"] :focus')).toHaveCount(1)
  const field = page.locator('[data-param="rate"]').getByRole('textbox')
  await field.fill('1200')
  await field.press('Enter')
  await expect(note).toContainText('initial instances (8)')
  const surge = result(page, 'How steep may a sudden surge be?')
  await expect(surge).toContainText('The result needs your instance capacity and startup time.')
  await button(page, /^Keep .*: Instance capacity/).click()
  await button(page, /^Keep .*: Startup time/).click()
  await expect(surge).toContainText('up to 1.5× holds')
  await expect(page).not.toHaveURL(/assumed=[^&]*startUp/)
  await page.reload()
  await expect(surge).toContainText('the assumed initial instances (8)')
})

test('a paste lists the limits of every location before a run starts, and keeps them beside the run', async ({
  page,
}) => {
  await page.goto('./')
  await pasteOnHomePage(page, readFileSync('tests/breaking-points/files/two-limits.conf', 'utf8'))
  const signIn = page.locator('.entry-limits li').filter({ hasText: '/signin: How large may a burst be?' })
  await expect(signIn).toContainText('a burst of up to 3 calls holds')
  await expect(signIn).toContainText('burst (line 5)')
  expect(await findViolations(page)).toEqual([])
  await button(page, /^Start a run with the/).click()
  await expect(finished(page)).toContainText('a burst of up to 41 calls holds')
  await expect(signIn).toContainText('a burst of up to 3 calls holds')
})

for (const [width, height] of [
  [1280, 620],
  [390, 664],
] as const)
  test(`a paste leads with its limits at ${width}×${height}, and no lab opens or plays behind them`, async ({
    page,
  }) => {
    const errors = collectErrors(page)
    await page.setViewportSize({ width, height })
    await page.goto('./#/')
    await expect(page.locator('html')).toHaveAttribute('data-plays')
    await pasteOnHomePage(page, PROBE)
    const first = page.getByRole('region', { name: 'What your file decides' }).getByRole('listitem').first()
    await expect(first).toContainText('Over 30 s, the pod restarts forever.')
    await expect(button(page, /^Start a run with the/)).toBeEnabled()
    await expect(first).toBeInViewport({ ratio: 1 })
    await expect(page.getByLabel('Text to import')).toHaveValue(PROBE)
    await expect(page.locator('html')).not.toHaveAttribute('data-plays')
    await expect(page).toHaveURL(/#\/$/)
    expect(await findViolations(page, 'dialog')).toEqual([])
    await button(page, 'Cancel').click()
    await expect(page.locator('html')).toHaveAttribute('data-plays')
    expect(errors).toEqual([])
  })

test('workloads with the same limits share their lines', async ({ page }) => {
  const deployment = (_: unknown, index: number): string =>
    `kind: Deployment\nmetadata: { name: web${index} }\n` +
    'spec: { template: { spec: { containers: [{ name: app, livenessProbe: { periodSeconds: 10 } }] } } }\n'
  await page.goto('./#/')
  await pasteOnHomePage(page, Array.from({ length: 31 }, deployment).join('---\n'))
  const start = page.locator('.entry-limits li').filter({ hasText: 'How slow may a start be?' })
  await expect(start).toHaveCount(1)
  await start.getByText('The same for 30 more entries').click()
  await expect(start.getByText(/web30/)).toBeVisible()
})

test('a lab that declares no breaking points offers only the sweep in that tab', async ({ page }) => {
  await openAt(page, '/hysteresis/play?breakingPoints=true', 1000)
  await expect(page.getByRole('tabpanel', { name: 'Breaking points' }).getByRole('button')).toHaveText([
    'Sweep a setting',
  ])
})

for (const [lab, width, height] of [
  ['health-checks', 1280, 620],
  ['health-checks', 390, 664],
  ['circuit-breaker', 1280, 620],
] as const)
  test(`the first three results of ${lab}, with their assumptions, fit a screen of ${width}×${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.goto(`./#/${lab}/play?breakingPoints=true`)
    const buttons = finished(page).getByRole('button', { name: 'Show it break' })
    await expect(buttons).toHaveCount(lab === 'circuit-breaker' ? 5 : 4)
    for (const each of (await buttons.all()).slice(0, 3)) await expect(each).toBeInViewport({ ratio: 1 })
  })

test('a file that two labs read has one list, and each result opens in its lab', async ({ page }) => {
  const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: secret-name }
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxUnavailable: 1 } }
  template: { spec: { containers: [{ name: app, readinessProbe: {}, livenessProbe: { periodSeconds: 10 } }] } }`
  await importText(page, 'health-checks', manifest)
  const first = finished(page).getByRole('listitem').first()
  await expect(first).toContainText('In the lab “Deployment controller”')
  const questions = await finished(page).getByRole('heading').allTextContents()
  await first.getByRole('button', { name: 'Show it break' }).click()
  await expect(page).toHaveURL(/deployment-controller\/.*test=endpointLag/)
  expect(page.url()).not.toContain('secret-name')
  await button(page, 'Back to the breaking points').click()
  await expect(finished(page).getByRole('heading')).toHaveCount(questions.length)
  await expect(finished(page)).toContainText('In the lab “Health checks”')
})

const OUTLIERS = 'outlierDetection: { consecutive5xxErrors: 5, maxEjectionPercent: 100 }'

test('an entered load and a changed setting reach the results of the other labs', async ({ page }) => {
  await importText(page, 'health-checks', OUTLIERS, /^Import health checks/)
  const burst = result(page, 'How many failed calls open the breaker?')
  await expect(burst).toContainText('up to 4 failed calls')
  await openAllSettings(page)
  await page.getByRole('slider', { name: /^Consecutive errors/ }).press('ArrowRight')
  await expect(burst).toContainText('up to 5 failed calls')
  const field = page.locator('[data-param="arrivalRate"]').getByRole('textbox')
  await field.fill('12')
  await field.press('Enter')
  const errors = result(page, 'How many scattered errors may there be?')
  await expect(errors).toContainText('the arrival rate of 12/s')
  await burst.getByRole('button', { name: 'Show it break' }).click()
  await expect(page).toHaveURL(/circuit-breaker\/.*test=failedCalls/)
  await button(page, 'Back to the breaking points').click()
  await expect(burst).toContainText('up to 5 failed calls')
  await expect(errors).toContainText('the arrival rate of 12/s')
})

test('Reset restores the file’s value, and a change stays in reach from another lab', async ({ page }) => {
  await importText(page, 'rate-limiting', `${NGINX}\nlocation / { proxy_pass http://app; proxy_read_timeout 5s; }`)
  await button(page, 'Pause').click()
  const capacity = page.locator('[data-param="capacity"]').first()
  const enter = async () => {
    await capacity.getByRole('textbox').fill('50')
    await capacity.getByRole('textbox').press('Enter')
  }
  await expect(capacity.getByRole('textbox')).toHaveValue('201')
  await expect(capacity.getByRole('button', { name: /^Reset/ })).toHaveCount(0)
  await enter()
  await capacity.getByRole('button', { name: /^Reset/ }).click()
  await expect(capacity.getByRole('textbox')).toHaveValue('201')
  await enter()
  await expect(result(page, 'How large may a burst be?')).toContainText('up to 50 calls')
  await result(page, 'How slow may a response be?').getByRole('button', { name: 'Show it break' }).click()
  await button(page, 'Back to the breaking points').click()
  await expect(finished(page)).toContainText('1 setting differs from your file in another lab.')
  await expect(page.locator('.play-hint')).toContainText('The imported settings are running.')
  await expect(page.getByTestId('changed')).toBeEmpty()
  await button(page, 'Open Rate limiting').click()
  await button(page, 'Export changes').click()
  await expect(page.getByRole('dialog')).toContainText('burst=49')
})

test('a probe and an HPA that were changed in two labs come back in one diff, also after a reload and Back', async ({
  page,
}) => {
  const files = ['deployment.yaml', 'hpa.yaml'].map((name) =>
    readFileSync(`tests/scenario/config/files/${name}`, 'utf8'),
  )
  async function enter(name: string, value: string): Promise<void> {
    const address = page.url()
    const field = page.locator(`[data-param="${name}"]`).first().getByRole('textbox')
    await field.fill(value)
    await field.press('Enter')
    await expect(page).not.toHaveURL(address)
  }
  async function expectBoth(lab: string): Promise<void> {
    await expect(page.getByRole('main', { name: lab })).toBeVisible()
    await waitForLab(page)
    await button(page, 'Tools').click()
    await page.getByRole('menuitem', { name: /^Export/ }).click()
    const dialog = page.getByRole('dialog', { name: 'Export' })
    await expect(dialog.locator('ins')).toHaveText([/failureThreshold: 6/, /averageUtilization: 50/])
    await expect(dialog).not.toContainText('by hand')
    await page.keyboard.press('Escape')
  }
  await importText(page, 'autoscaling', files.join('---\n'), /^Import a HorizontalPodAutoscaler/)
  await expect(page).toHaveURL(/imported=true/)
  await enter('hpaCpu', '50%')
  await result(page, 'How slow may a start be?').getByRole('button', { name: 'Show it break' }).click()
  await expect(page.getByRole('main', { name: 'Health checks' })).toContainText(/A start of under/)
  await waitForLab(page)
  await enter('liveFall', '6')
  await expectBoth('Health checks')
  await page.reload()
  await expectBoth('Health checks')
  await page.goBack()
  await expectBoth('Autoscaling')
})

test('Reset restores the file’s value after a change during another lab’s test run', async ({ page }) => {
  const hpa = 'kind: HorizontalPodAutoscaler\nspec:\n  minReplicas: 3\n  maxReplicas: 12\n'
  await importText(page, 'autoscaling', `${hpa}---\n${PROBE}`, /^Import a HorizontalPodAutoscaler/)
  await result(page, 'How slow may a start be?').getByRole('button', { name: 'Show it break' }).click()
  const lab = page.getByRole('main', { name: 'Health checks' })
  await expect(lab).toContainText(/A start of under \d+.s holds/)
  await waitForLab(page)
  const threshold = page.locator('[data-param="liveFall"]').first()
  await threshold.getByRole('textbox').fill('9')
  await threshold.getByRole('textbox').press('Enter')
  await expect(lab).toContainText(/A start of under 1.min/)
  await button(page, 'Back to the breaking points').click()
  await expect(finished(page)).toContainText('1 setting differs from your file.')
  await threshold.getByRole('button', { name: /^Reset/ }).click()
  await expect(threshold.getByRole('textbox')).toHaveValue(/^3/)
})

test('a question that is answered in another lab is in view on a phone', async ({ page }) => {
  await importText(page, 'health-checks', OUTLIERS.replace(' 5,', ' $N,'), /^Import health checks/)
  await page.setViewportSize({ width: 390, height: 664 })
  await finished(page).getByRole('button', { name: 'Answer in its lab' }).last().click()
  await expect(finished(page).locator('.breaking-point-question :focus')).toBeInViewport({ ratio: 1 })
})
