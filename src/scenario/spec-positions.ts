import { SPEC, specOf } from '../contract/derive.ts'
import type { Scenario } from './scenario.ts'

/** The top-level `positions` block of a system file. It says where nodes are drawn, and has no effect on a run. */
export const POSITIONS_BLOCK = /^positions:.*(?:(?:\r?\n(?:#.*)?)*\r?\n[ \t].*)*(?:\r?\n)?/m

/** Returns the part of a parameter's value that affects a run. It also serves as a replacer for `JSON.stringify`. */
export const omitPositions = (name: string, value: unknown): unknown =>
  name === SPEC && typeof value === 'string' ? value.replace(POSITIONS_BLOCK, '').trimEnd() : value

/** Whether two values of a parameter give the same run. */
export const isSameValue = (name: string, a: unknown, b: unknown): boolean =>
  a === b || omitPositions(name, a) === omitPositions(name, b)

/** Returns a scenario, or anything else with parameters, with another text of its system. */
export const withSpec = <Run extends Pick<Scenario, 'params'>>(run: Run, text: string): Run =>
  specOf(run.params) === text ? run : { ...run, params: { ...run.params, [SPEC]: text } }
