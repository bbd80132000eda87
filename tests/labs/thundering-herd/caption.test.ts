import { expect, test } from 'vitest'
import { readCaption } from '../../../src/explain/caption.ts'
import { thunderingHerd as lab } from '../../../src/labs/thundering-herd/lab.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

test.each([
  [400, { kind: 'refill+failedReads', figures: { progress: 'one query refilled' } }],
  [100, { kind: 'stampede+failedReads', figures: { copies: 2 } }],
])('after a crash with a lock TTL of %i ms, only overlapping queries count as duplicates', (lockTtl, caption) => {
  const scenario = withSettings(presetScenario(lab), { scope: 'shared', lockTtl })
  const run = startRun(lab, { ...scenario, acts: [{ at: 5050, do: 'kill' }] })
  run.advance({ time: 6000, event: Infinity })
  expect(readCaption(lab, run)).toMatchObject(caption)
})
