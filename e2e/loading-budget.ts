import { expect, type Page } from '@playwright/test'
import { measureFirstPictures } from '../src/tooling/size.mjs'
import { openFirstPicture } from './first-picture.ts'
import { dist } from './site.ts'

let budgeted: ReturnType<typeof measureFirstPictures> | undefined

/** Opens a route in a new page, and checks that it requests only the files of its budget before its first picture. */
export async function openWithinBudget(page: Page, route: string): Promise<void> {
  budgeted ??= measureFirstPictures(dist)
  const allowed = budgeted.find((entry) => entry.route === route)?.files ?? []
  const { files } = await openFirstPicture(page, `./${route}`)
  expect
    .soft(
      files.filter((file) => !allowed.includes(file)),
      'files beyond the budget',
    )
    .toEqual([])
  await expect(page.locator('body')).toHaveCSS('font-family', /Inter/)
}
