import { expect, test } from 'vitest'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { thunderingHerd as lab } from '../../../src/labs/thundering-herd/lab.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

test.each([
  [400, 'one query'],
  [100, 'duplicate queries'],
])('after a crash with a lock TTL of %i ms, the caption attributes the refill to %s', (lockTtl, subject) => {
  const scenario = withSettings(presetScenario(lab), { scope: 'shared', lockTtl })
  const run = startRun(lab, { ...scenario, acts: [{ at: 5050, do: 'kill' }] })
  run.advance({ time: 6000, event: Infinity })
  expect(lab.caption(createRunState(lab as never, run as never) as never).text).toContain(`${subject} refilled it`)
})
