// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { selectResultsTab } from '../../../src/app/state/page/panels.ts'
import { setPreferences, usePreferences } from '../../../src/app/state/storage/preferences.ts'

test('a Log tab stored by an earlier release opens on the right', () => {
  expect(selectResultsTab(usePreferences.getState())).toBe('charts')
  setPreferences({ guideTab: 'log' })
  expect(selectResultsTab(usePreferences.getState())).toBe('log')
})
