import { expect, test } from 'vitest'
import { specOf, specOfLab } from '../../../src/contract/derive.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { canGrade, challengeParams } from '../../../src/course/model/challenge-params.ts'
import { removeCall, removeValue, setValue } from '../../../src/system/format/edit.ts'
import { pathOf } from '../../../src/system/format/write.ts'
import { system } from '../../../src/system/lab.ts'

const challenge = system.challenges.find(({ key }) => key === 'autoscaling-overload')!
const original = specOf(challenge.fixed as ParamValues)

test('a challenge grades an added mechanism, and still holds its fixed settings', () => {
  const spec = setValue(setValue(original, pathOf('orders.calls.database.breaker'), {}), pathOf('database.workers'), 99)
  const params = challengeParams(system, challenge, { spec })
  expect(params).toHaveProperty(['orders.calls.database.breaker.openWait'])
  expect(params['database.workers']).toBe((challenge.fixed as ParamValues)['database.workers'])
})

test.each([
  ['another system', specOfLab(system)],
  ['a removed call', removeCall(original, { service: 'orders', list: 'calls', name: 'database' })],
  ['a removed fixed mechanism', removeValue(original, pathOf('orders.autoscaler'))],
])('a challenge does not grade %s', (_, spec) => {
  expect(canGrade(system.derive!(spec).lab!, challenge)).toBe(false)
  expect(challengeParams(system, challenge, { spec, 'orders.workers': 1 })).toEqual(
    challengeParams(system, challenge, {}),
  )
})
