import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { createTermFinder } from '../src/app/features/site/glossary/term-finder.ts'
import { encodeShortLink } from '../src/scenario/sharing/codec.ts'
import { GuideFollower } from '../tests/conclusions/guide-follower.ts'
import { sampleOf } from '../tests/sample.ts'
import { catalog } from './catalog.ts'
import { test } from './fixtures.ts'
import { findCutParts } from './in-view.ts'
import { runFor } from './lockstep.ts'
import { button, openLab, release } from './page.ts'
import { LANDSCAPE, PHONE, TOUCH_PHONE } from './windows.ts'

/** Words that a first-year student knows (model-labelled). Any other word on a first screen needs an explanation. */
const PLAIN = new Set(readFileSync('e2e/plain-words.txt', 'utf8').split(/\s+/))

interface Word {
  readonly word: string
  /** The text around the word, and the word's place in it. */
  readonly text: string
  readonly index: number
  readonly x: number
  readonly y: number
  readonly isOnControl: boolean
}

/** Runs in the page. Lists the words in view that have three letters or more, with those on controls last. */
function listWords(): Word[] {
  const words: Word[] = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const element = node.parentElement!
    const isShown = element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
    if (!isShown || element.closest('.unseen, .diagram-words')) continue
    const text = node.textContent!
    const isOnControl = element.closest('button, .number-field') !== null
    for (const { 0: word, index } of text.matchAll(/[a-z][a-z-]+[a-z]/gi)) {
      const range = new Range()
      range.setStart(node, index)
      range.setEnd(node, index + word.length)
      const box = range.getClientRects()[0]
      if (!box?.width) continue
      const x = box.x + box.width / 2
      const y = box.y + box.height / 2
      if (document.elementFromPoint(x, y)?.closest('.workbench-footer') === element.closest('.workbench-footer'))
        words.push({ word: word.toLowerCase(), text, index, x, y, isOnControl })
    }
  }
  return words.sort((a, b) => Number(a.isOnControl) - Number(b.isOnControl))
}

/** Taps each technical word, and lists those that stay unexplained. A control's word may be explained elsewhere. */
async function findUnexplained(page: Page, lab: string): Promise<string[]> {
  const finder = createTermFinder(lab)
  const notes: string[] = []
  const unexplained: string[] = []
  for (const { index, isOnControl, text, word, x, y } of await page.evaluate(listWords)) {
    const definition = finder.findAll(text).find(({ start, end }) => start <= index && index < end)?.text
    const explains = (note: string): boolean =>
      note.toLowerCase().includes(word.replace(/s$/, '')) || (definition !== undefined && note.includes(definition))
    if (PLAIN.has(word) || (isOnControl && notes.some(explains))) continue
    await page.touchscreen.tap(x, y)
    await runFor(page, 0)
    const note = (await page.getByRole('tooltip').allTextContents()).join()
    if (explains(note)) notes.push(note)
    else unexplained.push(`“${word}” in “${text}”: ${note}`)
    await page.keyboard.press('Escape')
    // A tap on the state that has the focus is a second tap, which opens Why.
    await page.evaluate(() => document.querySelector<SVGElement>('.d-drawing :focus')?.blur())
  }
  return unexplained
}

async function expectExplained(page: Page, lab: string, when: string): Promise<void> {
  await page.locator('.term:visible').first().waitFor()
  await page.locator('#play-hint-text, .guide-request').first().waitFor({ state: 'attached' })
  await page.locator('.overview-system .scene-place, .overview-system .scene-node, .gossip-disc').first().waitFor()
  for (const size of [LANDSCAPE, PHONE]) {
    await page.setViewportSize(size)
    await runFor(page, 300)
    const where = `${when} at ${size.width} x ${size.height}`
    expect
      .soft(await findCutParts(page, [':is(.play-hint, .guide)', ':is(#play-hint-text, .guide-request)']), where)
      .toEqual([])
    expect.soft(await findUnexplained(page, lab), where).toEqual([])
  }
  await button(page, 'Tools').tap()
  await expect.soft(page.getByRole('menu').getByText(/^Undo/), 'no tap changes the run').toHaveText('Undo')
}

test.use(TOUCH_PHONE)

const exercises = catalog.filter(({ number }) => number <= 7)
const sample = sampleOf(exercises, 1)

for (const lab of exercises) {
  test(
    `${lab.id}: one tap explains each technical word on the first screen`,
    sample.includes(lab) ? {} : release,
    async ({ page }) => {
      await page.goto('./')
      await page.getByRole('link', { name: new RegExp(`^${lab.number} ${lab.title}`) }).tap()
      await page.locator('html[data-plays] :is(.play-hint, .guide, .caption) .term:visible').first().waitFor()
      await runFor(page, 1500)
      await button(page, 'Pause').tap()
      await expectExplained(page, lab.id, 'from the home page')
    },
  )

  test(`${lab.id}: one tap explains each technical word of a shared incident`, release, async ({ page }) => {
    const { purpose, steps } = lab.play!.guide!
    const { position, scenario } = new GuideFollower(lab).wait(2).make(steps[0]!).wait(4).frame
    await openLab(page, encodeShortLink({ scenario, position, breakpoints: [] }, lab))
    await expect(page.locator('.play-hint .headline')).toContainText(purpose!)
    await expectExplained(page, lab.id, 'from a link')
  })
}
