import { expect, type Locator, type Page } from '@playwright/test'

export const popoverOf = (page: Page): Locator => page.locator('.design-popover')

/** A state, box or arrow of the edited diagram. An arrow's name is "Closed to Open: a call fails". */
export const drawn = (page: Page, name: string | RegExp): Locator =>
  page.locator('.design-canvas').getByRole('button', { name, exact: true })

/** Waits until the diagram shows the latest edit. */
export const waitForDrawing = (page: Page): Promise<void> => page.locator('.design-canvas[aria-busy="false"]').waitFor()

export async function centerOf(element: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await element.boundingBox())!
  return { x: x + width / 2, y: y + height / 2 }
}

/** Drags with the mouse from one element of the diagram to another, by way of a point outside the first. */
export async function drag(page: Page, from: string | RegExp, to: string | RegExp): Promise<void> {
  await waitForDrawing(page)
  const start = await centerOf(drawn(page, from))
  const end = await centerOf(drawn(page, to))
  await page.mouse.move(start.x, start.y)
  await page.mouse.down()
  await page.mouse.move(start.x, start.y + 60)
  await page.mouse.move(end.x, end.y, { steps: 2 })
  await page.mouse.up()
}

/** Fills in the open popover. Each menu is given the words of an entry, and each field its text. */
export async function fillIn(page: Page, fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, label] of Object.entries(fields)) {
    const field = popoverOf(page).getByLabel(name, { exact: true }).last()
    if (name === 'Number' || name === 'Name') await field.fill(label)
    else await field.selectOption({ label })
  }
}

export async function finish(page: Page): Promise<void> {
  const done = popoverOf(page).getByRole('button', { name: 'Done' })
  await expect(done).toBeInViewport({ ratio: 0.99 })
  await done.click()
  await expect(popoverOf(page)).toHaveCount(0)
}
