import { POSITIONS_BLOCK, SPEC, specOf } from '../contract/derive.ts'
import type { Scenario } from './scenario.ts'

/** Returns the part of a parameter's value that affects a run. It also serves as a replacer for `JSON.stringify`. */
export const omitPositions = (name: string, value: unknown): unknown =>
  name === SPEC && typeof value === 'string' ? value.replace(POSITIONS_BLOCK, '').trimEnd() : value

/** Whether two values of a parameter give the same run. */
export const isSameValue = (name: string, a: unknown, b: unknown): boolean =>
  a === b || omitPositions(name, a) === omitPositions(name, b)

/** Returns a scenario, or anything else with parameters, with another text of its system. */
export const withSpec = <Run extends Pick<Scenario, 'params'>>(run: Run, text: string): Run =>
  specOf(run.params) === text ? run : { ...run, params: { ...run.params, [SPEC]: text } }
