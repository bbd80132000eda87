import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import {
  button,
  eventOf,
  findViolations,
  openAt,
  openLab,
  openTab,
  openTool,
  release,
  runPast,
  stepUntil,
  tabTo,
  waitForLab,
} from './page.ts'
import { kinds, show } from './pictures.ts'
import { PHONE } from './windows.ts'

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in ${colorScheme} colours`, colorScheme === 'dark' ? {} : release, () => {
    test.use({ colorScheme })

    test('home, glossary and about have no violation', async ({ page }) => {
      await page.goto('./')
      await expect(page.locator('.showcase .d-drawing')).toBeVisible()
      expect(await findViolations(page)).toEqual([])
      for (const name of ['Glossary', 'About']) {
        await page.getByRole('link', { name, exact: true }).click()
        await expect(page.getByRole('heading', { level: 1 })).toContainText(name)
        expect(await findViolations(page)).toEqual([])
      }
    })

    test('the course, a task and an answer have no violation', async ({ page }) => {
      await page.goto('./#/course?item=herd-coalescing')
      const answer = page.getByRole('link', { name: 'Run with a shared lock' })
      await expect(answer).toBeVisible()
      expect(await findViolations(page)).toEqual([])
      await answer.click()
      await expect(page.getByRole('link', { name: 'Back to the course' })).toBeVisible()
      expect(await findViolations(page, '#learning-column')).toEqual([])
      await page.goBack()
      await page.getByRole('link', { name: 'Task 1.2' }).click()
      await page.getByRole('button', { name: 'Check', exact: true }).click()
      await expect(page.locator('.task-verdict')).toContainText('Not yet')
      await expect(page.locator('.design-drawing .d-drawing')).toBeVisible()
      expect(await findViolations(page)).toEqual([])
    })

    test('a lab and all of its side tabs have no violation', async ({ page }) => {
      await openAt(page, '/circuit-breaker', 13_000)
      for (const name of ['Charts', 'Goals', 'Notes', 'Run details', 'Why', 'Log']) {
        await (['Goals', 'Notes', 'Run details'].includes(name) ? openTool : openTab)(page, name)
        await expect(page.getByText('Loading…')).toHaveCount(0)
        expect(await findViolations(page)).toEqual([])
      }
      await page
        .getByRole('button', { name: /the breaker opened/ })
        .first()
        .click()
      await page.getByRole('tab', { name: 'Why' }).click()
      await expect(page.getByText('Causal chain')).toBeVisible()
      expect(await findViolations(page)).toEqual([])
    })

    test('a diagram of each kind, and a lab on a phone, have no violation', async ({ page }) => {
      for (const { lab, diagram } of kinds.values()) {
        await openAt(page, `/${lab.id}`, 5000)
        await show(page, diagram)
        expect(await findViolations(page, '.stage')).toEqual([])
      }
      await page.setViewportSize(PHONE)
      await expect(page.locator('.stacked')).toBeVisible()
      await expect(page.getByRole('slider').first()).toBeVisible()
      expect(await findViolations(page)).toEqual([])
    })

    test('dialogs have no violation', async ({ page }) => {
      await openAt(page, '/circuit-breaker', 1000)
      for (const name of ['Share', 'Export', 'Help']) {
        await openTool(page, name)
        await expect(page.getByRole('dialog')).toBeVisible()
        expect(await findViolations(page)).toEqual([])
        await page.keyboard.press('Escape')
        await expect(page.getByRole('dialog')).toHaveCount(0)
      }
      await page.keyboard.press('ControlOrMeta+k')
      await expect(page.getByRole('dialog')).toBeVisible()
      expect(await findViolations(page)).toEqual([])
    })
  })
}

test('a keyboard user can find a lab, pause, step, change speed, act and read Why', async ({ page }) => {
  await page.goto('./')
  await expect(page.locator('.showcase .d-drawing')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused()
  await page.keyboard.type('circuit')
  await page.keyboard.press('Enter')
  await waitForLab(page)
  await button(page, 'Scenarios').press('Enter')
  await button(page, /^30 s outage/).press('Enter')
  await expect(button(page, 'Scenarios 30 s outage')).toBeFocused()
  await page.locator('#main').focus()

  await runPast(page, 200)
  await page.keyboard.press('Space')
  await expect(button(page, 'Play')).toBeVisible()
  // Playback has stopped wherever this machine had got to.
  await page.keyboard.press('Home')
  await expect.poll(() => eventOf(page)).toBe(0)
  await page.keyboard.press('.')
  await expect.poll(() => eventOf(page)).toBe(1)
  await page.keyboard.press(',')
  await expect.poll(() => eventOf(page)).toBe(0)
  await stepUntil(page, page.locator('.overview-diagram .d-current[data-state="open"]'))
  await page.keyboard.press(']')
  await expect(page.getByLabel('Speed')).toHaveValue('2')
  await page.keyboard.press('1')
  await expect(page.getByRole('button', { name: /^Undo Burst/ })).toBeEnabled()

  await page.keyboard.press('?')
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await page.getByRole('tab', { name: 'Charts' }).focus()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByRole('tab', { name: 'Why' })).toBeFocused()
  await expect(page.getByTestId('account')).toBeVisible()
  await tabTo(page, page.getByRole('button', { name: 'Details', exact: true }))
  await page.keyboard.press('Enter')
  await tabTo(page, page.getByRole('switch', { name: 'Show all transitions' }))
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/^Occurred/).first()).toBeVisible()
  await page.keyboard.press('b')
  await expect(page.getByRole('switch', { name: /Pause before this/ })).toBeChecked()
})

test('single-key shortcuts can be turned off and stay off after a reload', async ({ page }) => {
  await openLab(page)
  await openTool(page, 'Help')
  await page.getByRole('switch', { name: 'Single-key shortcuts' }).uncheck()
  await page.keyboard.press('Escape')
  await page.reload()
  await waitForLab(page)
  await page.locator('#main').focus()
  await page.keyboard.press('Space')
  await expect(button(page, 'Pause')).toBeVisible()
})

test('the selected theme is saved and applied before the first paint', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light' })
  await openLab(page)
  await page.getByRole('button', { name: 'Dark theme' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await page.reload({ waitUntil: 'commit' })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test('Tab enters the diagram at its current state, and a step announces only where it arrived', async ({ page }) => {
  await page.goto('./#/circuit-breaker/play?acts=3000:kill;14000:heal&at=8000')
  const entry = page.locator('.overview-diagram svg [tabindex="0"]')
  await expect(entry).toHaveAccessibleName('Open')
  await expect(entry).toHaveAttribute('aria-current', 'true')
  const announcer = page.locator('.announcer')
  await expect(announcer).toContainText('the breaker opened')
  const heard = await announcer.evaluateHandle((region) => {
    const texts: string[] = []
    new MutationObserver(() => texts.push(region.textContent)).observe(region, { childList: true })
    return texts
  })
  await button(page, 'Next transition').press('Enter')
  await expect(announcer).toContainText('Open → Half-open')
  await expect(entry).toHaveAccessibleName('Half-open')
  expect(await heard.jsonValue()).toHaveLength(1)
  await button(page, 'Why?').press('Enter')
  await expect(announcer).toContainText((await page.getByTestId('account').textContent())!)
})
