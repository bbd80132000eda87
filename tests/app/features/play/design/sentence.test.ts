import { expect, test } from 'vitest'
import {
  BLANK_SENTENCE,
  chooseClause,
  chooseTrigger,
} from '../../../../../src/app/features/play/design/drawing/sentence.ts'
import { loadLab } from '../../../../../src/labs/catalog.ts'

test.each([
  ['failures within 60 s >= 5', 'failures in a row >= {3}', [], 'failures in a row >= 5'],
  ['recent failures > 7', 'failures in a row >= {3}', ['9'], 'failures in a row > 7'],
  ['size < 7', 'failures in a row >= {3}', [], 'failures in a row >= 7'],
  ['failure rate > 20%', 'failures in a row >= {3}', [], 'failures in a row >= 3'],
  ['failure rate > 20%', 'failures in a row >= {3}', ['20%', '60 s', '8'], 'failures in a row >= 8'],
  ['recent failures >= failuresToOpen', 'failure rate >= {50%}', ['8'], 'failure rate >= 50%'],
  ['in a row >= 4', 'degraded', ['4'], 'degraded'],
])('replacing “%s” with “%s” keeps a number of the same kind (%#)', (clause, choice, stated, chosen) => {
  expect(chooseClause([clause], 0, choice, stated)).toEqual([chosen])
})

test('the meaning of an unread label starts with its own time', async () => {
  const slot = (await loadLab('circuit-breaker'))!.designSlot!
  expect(chooseTrigger({ ...BLANK_SENTENCE, stated: ['3', '2 min'] }, 'after {5 s}', slot).trigger).toBe('after 2 min')
})
