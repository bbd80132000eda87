import { expect, test } from '@playwright/test'
import { labIds } from '../src/labs/catalog.ts'
import { measureFirstPictures } from '../src/tooling/size.mjs'
import { openFirstPicture } from './first-picture.ts'
import { button, collectErrors } from './page.ts'
import { dist } from './site.ts'

let budgeted: ReturnType<typeof measureFirstPictures> | undefined

for (const route of ['', 'system', ...labIds].map((id) => `#/${id}`)) {
  test(`${route} requests only the files of its budget before its first picture`, async ({ page }) => {
    budgeted ??= measureFirstPictures(dist)
    const allowed = budgeted.find((entry) => entry.route === route)?.files ?? []
    const errors = collectErrors(page)
    const { files } = await openFirstPicture(page, `./${route}`)
    expect(files.filter((file) => !allowed.includes(file))).toEqual([])
    await expect(page.locator('body')).toHaveCSS('font-family', /Inter/)
    expect(errors).toEqual([])
  })
}

test('the frame appears in the user’s theme before the scripts, and reports if they fail', async ({ page }) => {
  const held: (() => Promise<void>)[] = []
  await page.route('**/assets/index-*.js', (route) => held.push(() => route.abort()))
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('./#/gossip?lesson=1', { waitUntil: 'commit' })
  await expect(page.getByRole('banner')).toHaveCSS('background-color', 'rgb(20, 24, 28)')
  await expect(page.getByText('Loading…')).toBeInViewport()
  await expect.poll(() => held.length).toBe(1)
  await held[0]?.()
  await expect(page.getByRole('alert')).toContainText('This page could not be loaded.')
  await expect(button(page, 'Reload')).toBeVisible()
})
