import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'

test('a pool that waits for its cooldown is not said to wait for a reading', async () => {
  const { outcome, why } = await readLinkTexts(
    '#/hysteresis/play?hold=180000&acts=5000:fills;20000:level=0.3&at=100000',
  )
  expect(why).toContain('The pool stays on until its cooldown of 3 min ends.')
  expect(why).not.toContain('readings fall below')
  expect(outcome.text).toContain('cooldown of 3 min')
})
