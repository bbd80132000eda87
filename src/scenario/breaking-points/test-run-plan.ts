// Builds the scenario (settings, seed and timed actions) for one simulation of a breaking-point search.
import type { BreakingPoint, TestRun } from '../../contract/breaking-point.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../../contract/param.ts'
import { type Scenario, sortActs } from '../scenario.ts'

/**
 * Spreads the fault's start time over repeated simulations: the fractional parts of this number's multiples cover 0 to
 * 1 evenly, however many are taken.
 */
const GOLDEN_RATIO = 0.618033988749895

/** One simulation of a breaking-point search: its pass and fail conditions, and the scenario to run. */
export type PlannedTestRun = TestRun & { readonly scenario: Scenario }

/** Returns `params` with the `changes` applied, except those that are undefined. */
export const withValues = (params: ParamValues, changes: Partial<ParamValues> = {}): ParamValues => ({
  ...params,
  ...Object.fromEntries(Object.entries(changes).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]))),
})

/**
 * Plans repetition number `index` of the simulation that tests `value`. Each repetition has its own seed and fault
 * timing, which are the same for every value.
 */
export function planTestRun(
  lab: AnyLab,
  point: BreakingPoint,
  params: ParamValues,
  value: number,
  index: number,
): PlannedTestRun {
  const { quantity } = point
  const varied = quantity.kind === 'setting' ? { [quantity.key]: value } : {}
  const testRun = point.testRun({ ...params, ...varied }, value, (0.5 + index * GOLDEN_RATIO) % 1)
  const scenario = {
    lab: lab.id,
    semantics: lab.semantics,
    seed: index + 1,
    params: applyDependentBounds(lab.params, { ...withValues(params, testRun.set), ...varied }),
    acts: sortActs(testRun.acts ?? []),
  }
  return { ...testRun, scenario }
}

/**
 * Plans a control run: a test run without its fault, in which none of the test's failure or harm conditions may be met.
 * `calmValue` is a harmless value for the setting that the search varies.
 */
export function planControl(point: BreakingPoint, testRun: PlannedTestRun, calmValue: number): PlannedTestRun {
  const { quantity } = point
  const { control = {}, harm = [], scenario, until } = testRun
  const calmed = quantity.kind === 'setting' && !control.keepsLoad ? { [quantity.key]: calmValue } : {}
  const params = withValues({ ...scenario.params, ...calmed }, control.set)
  return {
    until: control.until ?? until,
    harm,
    failure: control.failure ?? testRun.failure ?? [],
    failureText: control.failureText ?? testRun.failureText,
    scenario: { ...scenario, params, acts: sortActs(control.acts ?? []) },
  }
}
