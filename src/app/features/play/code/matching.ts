import { DESIGN, designOf } from '../../../../contract/design/design-slot.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import {
  applyDependentBounds,
  getParam,
  isCode,
  type ParamValue,
  type ParamValues,
} from '../../../../contract/param.ts'
import type { Solution } from '../../../../contract/solution.ts'
import { presetScenario, type Scenario, withDesign, withSettings } from '../../../../scenario/scenario.ts'

/** Returns the changes that would make the settings match a solution. It is empty if they already do. */
export function findRequiredChanges({ requires }: Solution, params: ParamValues): ParamValues {
  const changes = Object.entries(requires).flatMap(([name, accepted]): [string, ParamValue][] => {
    if (accepted === undefined) return []
    if ('max' in accepted) return Number(params[name]) > accepted.max ? [[name, accepted.max]] : []
    return accepted.some((value) => value === params[name]) ? [] : [[name, accepted[0]!]]
  })
  return Object.fromEntries(changes)
}

/** Describes each setting that goes beyond a solution, such as "Policy = Kubernetes HPA". */
export function listMismatches(lab: AnyLab, solution: Solution, params: ParamValues): readonly string[] {
  const settings = Object.keys(findRequiredChanges(solution, params)).map(
    (name) => `${getParam(lab, name).label} = ${formatParamValue(getParam(lab, name), params[name]!)}`,
  )
  return lab.main === DESIGN ? [isCode(designOf(params)) ? 'Your code' : 'Your design', ...settings] : settings
}

/** Returns the first of the solutions that need the fewest changes. */
export function findClosestSolution(solutions: readonly Solution[], params: ParamValues): Solution {
  const distance = (solution: Solution): number => Object.keys(findRequiredChanges(solution, params)).length
  return solutions.reduce((best, solution) => (distance(solution) < distance(best) ? solution : best))
}

/** Returns a scenario that matches a solution from start to end, based on its preset or the current scenario. */
export function toMatchingScenario(lab: AnyLab, solution: Solution, current: Scenario): Scenario {
  const base = solution.preset ? presetScenario(lab, solution.preset) : withDesign(lab, current, '')
  const params = applyDependentBounds(lab.params, { ...base.params, ...findRequiredChanges(solution, base.params) })
  // Pinning the required settings also removes later changes to them.
  const pinned = Object.keys(solution.requires).map((name) => [name, params[name]])
  return withSettings({ ...base, params }, Object.fromEntries(pinned))
}
