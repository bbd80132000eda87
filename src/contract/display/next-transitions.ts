import { topLevelState } from '../../machine/machine.ts'
import type { Highlight } from '../lab.ts'

/** Lists the states that a machine, or any member of its population, is in. A nested state replaces its parent. */
export function listActiveStates({ current, population = {} }: Highlight): readonly string[] {
  const states = [...current, ...Object.keys(population).filter((state) => population[state])]
  return states.filter((state) => !states.some((other) => other !== state && topLevelState(other) === state))
}

/** Whether an arrow from `source` can be taken in `state`. Either may be a composite state that contains the other. */
export const leavesState = (source: string, state: string): boolean =>
  source === state || source === topLevelState(state) || topLevelState(source) === state
