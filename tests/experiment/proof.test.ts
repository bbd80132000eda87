import { expect, test } from 'vitest'
import type { Warning } from '../../src/contract/lab.ts'
import type { Params } from '../../src/contract/param.ts'
import { demonstrateWarning } from '../../src/experiment/proof.ts'
import { crowdingLab, doorLab } from '../worker/door.ts'

/** With the fix, the door jams after one visitor, so ten never enter. */
const warning: Warning<typeof doorLab.params> = {
  param: 'jamsAfter',
  when: () => true,
  text: 'Too many get in.',
  acts: [],
  failure: { probe: 'inside', atLeast: 10 },
  until: 10_000,
  message: 'Ten are inside.',
  example: {},
  fix: { jamsAfter: 1 },
}
const asked = warning as unknown as Warning<Params>

test('a fix that finishes without the failure proves a warning', () => {
  expect(demonstrateWarning(doorLab, asked, {})).toMatchObject({ versus: { jamsAfter: 1 } })
})

test('a fix whose run exceeds a resource limit proves nothing', () => {
  expect(demonstrateWarning(crowdingLab, asked, {})).toBeUndefined()
})
