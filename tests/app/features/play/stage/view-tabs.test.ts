import { expect, test } from 'vitest'
import { findViewTab, hasOwnTab, listViewTabs, repeatsOverview } from '../../../../../src/contract/display/layout.ts'
import { playParams } from '../../../../contract/play-session.ts'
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

test.each(labs.filter(({ number }) => number <= 7))(
  '$id has the three diagrams of its exercise beside the Overview',
  (lab) => {
    const tabs = listViewTabs(lab).filter((tab) => hasOwnTab(lab, tab))
    expect(tabs.map(({ kind }) => kind === 'overview')).toEqual([true, false, false, false])
    expect(tabs.slice(1).map(({ key }) => key)).toEqual(lab.layout.exercise)
  },
)

test.each([
  ['gossip', 'rumor', true],
  ['gossip', 'members', false],
  ['traffic-shaper', 'htb', true],
  ['distributed-lock', 'election', false],
])('%s: whether the view %s repeats the Overview is %s', (id, key, repeats) => {
  const lab = labs.find((each) => each.id === id)!
  expect(repeatsOverview(lab, findViewTab(lab, key), playParams(lab))).toBe(repeats)
})
