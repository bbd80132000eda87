import { expect, type Page, test } from '@playwright/test'
import fc from 'fast-check'
import { button, catalog, clockOf, collectErrors, eventOf, extended, openLab, openTab, waitForLab } from './page.ts'

test.use({ viewport: { width: 1366, height: 768 } })

const SEEDS = [1, 2, 3]
const GESTURES_PER_SEED = 8
const EXERCISES = 7

/** Each gesture gets a random number from 0 to 1. */
const gestures: readonly ((page: Page, share: number) => Promise<unknown>)[] = [
  async (page, share) => {
    const slider = page.getByRole('region', { name: 'Load and faults' }).getByRole('slider').nth(Math.round(share))
    const { x, y, width, height } = (await slider.boundingBox())!
    await page.mouse.move(x + width * 0.1, y + height / 2)
    await page.mouse.down()
    await page.mouse.move(x + width * (0.2 + share / 2), y + height / 2, { steps: 8 })
    await page.mouse.up()
  },
  (page) => page.locator('.fault-button').first().click(),
  (page) => page.locator('.play-button').click(),
  (page) => button(page, 'Next transition').click(),
  (page) => page.getByRole('switch', { name: /^Without/ }).click(),
  (page) => button(page, 'Why?').click(),
  async (page, share) => {
    const tabs = page.getByRole('tablist', { name: 'Views' }).getByRole('tab')
    await tabs.nth(Math.floor(share * (await tabs.count()))).click()
  },
]

/** What a user would compare between two screens. */
const describeScreen = async (page: Page) => ({
  event: await eventOf(page),
  time: await clockOf(page),
  view: await page.getByRole('tablist', { name: 'Views' }).getByRole('tab', { selected: true }).textContent(),
  isWhyOpen: await page.getByRole('tab', { name: 'Why' }).getAttribute('aria-selected'),
  text: await page.locator('.caption-text p:last-child, .without-account, .transition-guard button').allTextContents(),
  sliders: await page.locator('.settings [type="range"]').evaluateAll((all) => all.map((one) => one.ariaValueText)),
})

for (const seed of SEEDS) {
  test(
    `after random gestures, the address opens the same view and run (seed ${seed})`,
    extended,
    async ({ browser, page }) => {
      const errors = collectErrors(page)
      const [first = 0, ...numbers] = fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 1 + 2 * GESTURES_PER_SEED })
      await openLab(page, `/${catalog[first % EXERCISES]!.id}/play`)
      for (let i = 0; i < numbers.length; i += 2)
        await gestures[numbers[i]! % gestures.length]!(page, numbers[i + 1]! / 1000)
      if (await button(page, 'Pause').isVisible()) await button(page, 'Pause').click()
      await expect.poll(async () => page.url().includes(`~${await eventOf(page)}&`)).toBe(true)
      const recipient = await (
        await browser.newContext({ viewport: page.viewportSize(), serviceWorkers: 'block' })
      ).newPage()
      await expect(async () => {
        if (recipient.url() !== page.url()) await recipient.goto(page.url())
        await waitForLab(recipient)
        expect(await describeScreen(recipient)).toEqual(await describeScreen(page))
      }).toPass({ timeout: 30_000 })
      await recipient.context().close()
      expect(errors).toEqual([])
    },
  )
}

/** Replaces every text that has a word, as Chrome's translation does, and repeats that as the page changes. */
function imitateTranslation(): void {
  setInterval(() => {
    // On a slow machine, the first round comes before the page has a body.
    if (!document.body) return
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: Text[] = []
    while (walker.nextNode()) texts.push(walker.currentNode as Text)
    for (const text of texts) {
      if (!/[a-z]{2}/i.test(text.data) || text.parentElement?.closest('font, svg, style, script, [translate="no"]'))
        continue
      const outer = document.createElement('font')
      outer.appendChild(document.createElement('font')).textContent = text.data
      text.replaceWith(outer)
    }
  }, 200)
}

test('a translated page keeps working, and its caption stays current', extended, async ({ page }) => {
  const errors = collectErrors(page)
  await page.addInitScript(imitateTranslation)
  await openLab(page, '/circuit-breaker/play')
  const caption = page.locator('.caption-text')
  await expect(caption.locator('font').first()).toBeAttached()
  await page.getByRole('switch', { name: /^Without/ }).click()
  await page.getByRole('slider', { name: 'Connection errors' }).press('End')
  await expect(caption).toContainText(/opened/)
  await button(page, 'Next transition').click()
  await button(page, 'Why?').click()
  await expect(page.getByTestId('account')).toContainText(/connection errors/i)
  await openTab(page, 'Charts')
  await button(page, 'Start over').click()
  await expect(caption).toContainText(/closed/)
  await expect(caption).not.toContainText(/opened/)
  expect(errors).toEqual([])
})
