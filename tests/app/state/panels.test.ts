// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { selectLearningTab, selectResultsTab, showLearningTab } from '../../../src/app/state/page/panels.ts'
import { setPreferences, usePreferences } from '../../../src/app/state/storage/preferences.ts'

const openTabs = () => [selectLearningTab, selectResultsTab].map((select) => select(usePreferences.getState()))

test('a Log tab stored by an earlier release opens on the right and survives a change on the left', () => {
  expect(openTabs()).toEqual(['learn', 'charts'])
  setPreferences({ guideTab: 'log' })
  expect(openTabs()).toEqual(['learn', 'log'])
  showLearningTab('notes')
  expect(openTabs()).toEqual(['notes', 'log'])
})
