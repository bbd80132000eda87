import { expect, test } from 'vitest'
import { findViolatedInvariant } from '../../../src/course/check/run.ts'
import { deploymentController as lab } from '../../../src/labs/deployment-controller/lab.ts'
import type { ReleaseWorld } from '../../../src/labs/deployment-controller/model/world.ts'
import { type Scenario, withSettings } from '../../../src/scenario/scenario.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { designed, play } from '../../design/running.ts'

designSlotContract(lab)

const answering = (rule: string): string => `[*] --> X\nX : window ends ${rule}`

/** Returns the sequence of router weights, for a plan of 5, 20, 50 and 100% whose pauses outlast the run. */
function weightsUnder(rule: string, settings: Scenario['params'] = {}, acts: Scenario['acts'] = []): number[] {
  const scenario = withSettings(designed(lab, answering(rule)), { pause: 600_000, ...settings })
  const { run } = play(lab, { ...scenario, acts: [{ at: 1000, do: 'release' }, ...acts] }, 0)
  const weights: number[] = []
  for (let time = 1000; time < 500_000; time += 1000) {
    run.advance({ time, event: Infinity })
    expect(findViolatedInvariant(lab, run)).toBeUndefined()
    const { weight } = (run.world as ReleaseWorld).rollout
    if (weight % 100 > 0 && weight !== weights.at(-1)) weights.push(weight)
  }
  return weights
}

test.each([
  ['/ widen', {}, [5, 20, 50]],
  ['/ widen 30%', {}, [5, 35, 65, 95]],
  ['/ widen 30%', { autoscaler: true, weight2: 0, weight3: 0, weight4: 0 }, [5, 35, 65, 95]],
  ['/ widen share', {}, [5, 10, 20, 40, 80]],
  ['/ widen 0%', {}, [5]],
  ['[share < 10%] / widen 30%', { pause: 100_000 }, [5, 35, 50]],
])('“%s” with %o goes through %o', (rule, settings, weights) => {
  expect(weightsUnder(rule, settings)).toEqual(weights)
})

test('the next release starts with the planned steps', () => {
  const acts = [
    { at: 100_000, do: 'abort' },
    { at: 200_000, do: 'release' },
  ]
  const rules = '[now < 100 s and share < 10%] / widen 30%\nX : window ends [now > 200 s] / widen'
  expect(weightsUnder(rules, {}, acts)).toEqual([5, 35, 5, 20, 50])
})

test('“widen” takes neither a count nor a time', () => {
  const firstDiagnostic = (rule: string) => lab.designSlot!.review(answering(rule)).diagnostics[0]
  expect(firstDiagnostic('/ widen 10')?.fix?.label).toBe('Change to widen 10%')
  expect(firstDiagnostic('/ widen 10 s')?.message).toContain('not a duration')
})
