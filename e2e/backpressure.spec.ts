import { expect } from '@playwright/test'
import { test } from './fixtures.ts'
import { collectErrors, openAt, openView } from './page.ts'

test('backpressure from a slow network propagates through the buffers', async ({ page }) => {
  const errors = collectErrors(page)
  await openAt(page, '/backpressure?preset=cascade', 9000)
  const buffers = page.getByRole('region', { name: 'Buffers' })
  await expect(buffers.getByText('backpressure').first()).toBeVisible()
  await openView(page, 'Multi-level backpressure')
  await expect(page.getByText('TCP').first()).toBeVisible()
  await expect(page.getByText(/% full/).first()).toBeAttached()
  expect(errors).toEqual([])
})
