import { expect, test } from 'vitest'
import { findViewTab, listViewTabs } from '../../../../../src/contract/display/layout.ts'
import { loadLabsWithTools } from '../../../../labs/with-tools.ts'

const labs = await loadLabsWithTools()

test.each(labs)('$id opens every declared view key, and the Overview for status-only or unknown keys', (lab) => {
  const { statusOnly = [] } = lab.layout
  const declared = [lab.diagrams, lab.views, lab.maps, lab.curves].flatMap(
    (items) => items?.map(({ key }) => key) ?? [],
  )
  for (const key of declared.filter((name) => !statusOnly.includes(name))) expect(findViewTab(lab, key).key).toBe(key)
  for (const key of [...statusOnly, 'unknown', undefined]) expect(findViewTab(lab, key).kind).toBe('overview')
  const keys = listViewTabs(lab).map(({ key }) => key)
  expect(keys).toEqual([...new Set(keys)])
})
