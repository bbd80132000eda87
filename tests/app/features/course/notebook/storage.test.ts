// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { createBlankEntry } from '../../../../../src/app/features/course/notebook/notebook.ts'

test('a damaged stored notebook loads its readable notes and keeps the original', async () => {
  const entries = [
    { ...createBlankEntry([], 1), text: 'first', written: null },
    7,
    { ...createBlankEntry([], 2), text: 'second' },
  ]
  const original = JSON.stringify({ version: 1, entries })
  localStorage.setItem('setpoint.notebook /', original)
  const { useNotes } = await import('../../../../../src/app/features/course/notebook/store.ts')
  expect(useNotes.getState()).toMatchObject({
    notebook: [{ text: 'first' }, { text: 'second' }],
    unreadable: [original],
    storage: 'saved',
  })
  expect(localStorage.getItem('setpoint.notebook / unreadable 1')).toBe(original)
})
