import { expect, test } from 'vitest'
import { designDriver } from '../../../src/labs/health-checks/design/driver.ts'
import { healthChecks as lab } from '../../../src/labs/health-checks/lab.ts'
import type { HealthWorld } from '../../../src/labs/health-checks/model/world.ts'
import { withSettings } from '../../../src/scenario/scenario.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { applyAllQuickFixes, designed, exerciseOf, play } from '../../design/running.ts'

designSlotContract(lab)

const { exercise = '', review } = lab.designSlot!

/** Returns the states that the first replica passes through, if a fault starts at 10 s and heals at 40 s. */
function listStates(text: string, fault: string): readonly string[] {
  const acts = [
    { at: 10_000, do: fault },
    { at: 40_000, do: 'heal' },
  ]
  const settings = { readyReads: 'all', liveReads: 'none' }
  const { run } = play(lab, withSettings({ ...designed(lab, text), acts }, settings), 0)
  const states: string[] = []
  for (let time = 9000; time <= 80_000; time += 1000) {
    run.advance({ time, event: Infinity })
    const { name } = designDriver.getState(run.world as HealthWorld)
    if (name !== states.at(-1)) states.push(name)
  }
  return states
}

test('the starter diagram says that it ends after one probe, and its completion handles every probe', () => {
  expect(review(exercise).diagnostics.map(({ message }) => message)).toContain(
    'Success leads only to [*], but the check keeps running, so the machine can never leave it.',
  )
  expect(listStates(applyAllQuickFixes(lab, exercise), 'dbDown')).toEqual(['Success', 'Failed', 'Success'])
})

test.each([
  ['cacheDown', 'Degraded'],
  ['dbDown', 'Unhealthy'],
])('the aggregation flowchart answers %s with %s, and recovers', (fault, state) => {
  expect(listStates(exerciseOf(lab, 1), fault)).toEqual(['Healthy', state, 'Healthy'])
})
