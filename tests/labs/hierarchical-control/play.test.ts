import { expect, test } from 'vitest'
import { hierarchicalControl as lab } from '../../../src/labs/hierarchical-control/lab.ts'
import { watchPlay } from '../watch-play.ts'

test('leases expire under message loss, and are renewed when it ends', () => {
  const at = watchPlay(lab, { loss: 1 }, { at: 5000, set: { loss: 0 } })
  expect(at(4).count('lease.expires')).toBe(4)
  expect(at(7).count('lease.returns')).toBe(4)
})

test.each([
  ['handed', 0, ['report.heard', 'report.yes', 'report.leasesAll']],
  ['handed', 1, ['report.unheard']],
  ['central', 0, ['call.asksParent', 'call.parentYes']],
  ['central', 1, ['call.asksParent', 'call.parentNo']],
  ['own', 1, ['call.asksQuarter', 'call.quarterYes']],
])('a tracked message takes the path of %s with a loss of %d', (way, loss, parts) => {
  expect(watchPlay(lab, { way, loss }, { at: 1500, do: 'sendOne' })(2).parts).toEqual(parts)
})
