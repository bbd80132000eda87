import { availableParallelism } from 'node:os'
import type { Page } from '@playwright/test'
import { symptomKeys } from '../../src/app/state/routing/symptom-routes.ts'
import { onSite } from './site.ts'
import { median, plain, printTable } from './table.ts'

/** Milliseconds from the next event of a type to a new verdict on the screen, by the page's own clock. */
async function verdictAfter(page: Page, type: string, cause: () => Promise<unknown>): Promise<number> {
  await page.evaluate(
    (name) => addEventListener(name, () => performance.mark('asked'), { once: true, capture: true }),
    type,
  )
  await cause()
  const shown = await page.waitForFunction(
    () =>
      document.querySelector('[aria-busy="false"] .symptom-verdict') &&
      performance.measure('verdict', 'asked').duration,
  )
  return Number(await shown.jsonValue())
}

/** Opens a symptom from the home page and times its first result, a repeated result and the threshold search. */
async function visit(page: Page, key: string): Promise<readonly number[]> {
  const threshold = () => page.waitForFunction(() => !document.body.textContent.includes('Finding the threshold'))
  const opened = await verdictAfter(page, 'click', () => page.locator(`[href="#/why/${key}"]`).click())
  await threshold()
  const field = page.getByRole('textbox').first()
  // Entering the same number in another notation triggers a rerun, so both columns measure the same runs.
  const text = `${await field.inputValue()}.0`
  const typed = await verdictAfter(page, 'input', () => field.fill(text))
  const since = performance.now()
  await threshold()
  return [opened, typed, performance.now() - since]
}

/** How soon the built page has the verdict of each symptom, or of those named, with its default numbers. */
export const reportSymptoms = (rounds: number, named: readonly string[]): Promise<void> =>
  onSite(async (browser, site) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
    const rows = [['symptom', 'after the click', 'after the last key', 'goal', 'then the threshold']]
    for (const key of named.length > 0 ? named : symptomKeys) {
      const occurrences: (readonly number[])[] = []
      for (let round = 0; round < rounds; round += 1) {
        // A page that is loaded again has no warm workers.
        await page.goto(site, { waitUntil: 'networkidle' })
        occurrences.push(await visit(page, key))
      }
      const column = (i: number): string => plain(median(occurrences.map((times) => times[i] ?? NaN)))
      rows.push([key, column(0), column(1), '1,000', column(2)])
    }
    printTable(`Milliseconds to a verdict on ${availableParallelism()} cores, median of ${rounds}`, rows)
  })
